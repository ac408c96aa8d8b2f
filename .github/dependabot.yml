# Proposes updates of dependencies. docs/contributing/architecture.md says how to check for them without GitHub.
version: 2
updates:
  - package-ecosystem: maven
    # The example must name the same versions as pom.xml.
    directories: [/, /docs/cucumber]
    schedule:
      interval: weekly
    groups:
      compatible:
        update-types: [minor, patch]
    ignore:
      - dependency-name: "dev.drover:*"
      # pom.xml gives the reasons for these limits.
      - dependency-name: "io.cucumber:*"
        update-types: ["version-update:semver-major"]
      - dependency-name: "com.google.errorprone:error_prone_core"

  - package-ecosystem: npm
    directory: /.ci/linters
    schedule:
      interval: monthly
    groups:
      linters:
        patterns: ["*"]
    ignore:
      # The linters must run with the Node.js of Debian 12.
      - dependency-name: "*"
        update-types: ["version-update:semver-major"]

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
