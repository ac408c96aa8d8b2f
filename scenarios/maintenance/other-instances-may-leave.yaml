# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: other-instances-may-leave
about: >
  A group on a node in maintenance is ordered after a clone. That holds the instance beside it, but not those on other nodes.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - {clone: storage, of: {primitive: disk, agent: "ocf:pacemaker:Dummy"}}
    - {group: site, members: [{primitive: web, agent: "ocf:pacemaker:Dummy"}]}
  constraints:
    - {locate: site, on: a, score: 10}
    - {order: [storage, site]}
steps:
  - then:
      - {runs: web, on: a}
  - when:
      - enters-maintenance: a
      - standby: b
    then:
      - {runs: storage, on: a}
      - {runs: web, on: a}
