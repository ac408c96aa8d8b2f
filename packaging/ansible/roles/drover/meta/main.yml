---
galaxy_info:
  author: The Drover developers
  namespace: drover
  role_name: drover
  description: Installs, configures and upgrades a Drover cluster.
  license: Apache-2.0
  min_ansible_version: "2.14"
  platforms:
    - name: Debian
      versions: [bookworm]
    - name: EL
      versions: ["8", "9"]
dependencies: []
