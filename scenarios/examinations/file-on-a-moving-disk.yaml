# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: file-on-a-moving-disk
about: >
  A file is not missing if it lies on a disk that the cluster mounts before the start.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - group: git
      members:
        - {primitive: disk, agent: "ocf:heartbeat:Filesystem", parameters: {device: /dev/sdb1, directory: /srv/git/, fstype: ext4}}
        - {primitive: server, agent: "systemd:gitea"}
steps:
  - then:
      - {runs: git, on: a}
  - when:
      - examination: {resource: server, on: b, missing-file: /srv/git/app.env}
    then:
      - {ready-for: git, on: b}
  - when:
      - examination: {resource: server, on: b, missing-file: /srv/gitea.env}
    then:
      - {not-ready-for: git, on: b}
  - when:
      - examination: {resource: server, on: b}
    then:
      - {ready-for: git, on: b}
