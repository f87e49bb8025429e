version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    groups:
      patches:
        update-types: [patch]
  - package-ecosystem: npm
    directory: /dev/lint
    schedule:
      interval: monthly
    groups:
      eslint:
        patterns: ["*"]
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
  - package-ecosystem: docker
    directory: /deploy/docker
    schedule:
      interval: weekly
