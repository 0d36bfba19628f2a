version: 2
updates:
  - package-ecosystem: npm
    directory: /
    schedule:
      interval: quarterly # Security updates are not delayed by this.
    cooldown:
      default-days: 7
    groups:
      packages:
        patterns: ["*"]
    ignore: # Newer majors don't support our users' Node.js versions, or the bundler.
      - dependency-name: undici
        update-types: [version-update:semver-major]
      - dependency-name: commander
        update-types: [version-update:semver-major]
      - dependency-name: typescript
        update-types: [version-update:semver-major]
      - dependency-name: node
        update-types: [version-update:semver-major]
      - dependency-name: "@types/node"
        update-types: [version-update:semver-major]
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: quarterly
    cooldown:
      default-days: 7
    groups:
      actions:
        patterns: ["*"]
