# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: apart-and-not-probed
about: >
  A group starts on a node only after the probes of an anti-colocated group, which may already run there.
cluster:
  options: {fencing-enabled: false, node-action-limit: 1}
  nodes: [a]
  resources:
    - group: active
      options: {priority: 10}
      members: [{primitive: address, agent: "systemd:address"}, {primitive: web, agent: "systemd:web"}]
    - {primitive: mail, agent: "systemd:mail"}
    - group: backup
      members: [{primitive: backup-address, agent: "systemd:backup-address"}, {primitive: spare, agent: "systemd:spare"}]
  constraints:
    - {colocate: backup, with: active, score: -INFINITY}
steps:
  - when:
      - during: {action: probe mail on a, event: {leader: changes}}
    then:
      - in-order: [probe spare on a, start address on a]
