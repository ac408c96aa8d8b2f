# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: two-volumes
about: >
  Two clones are promoted on the same node if a resource needs both there.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - {clone: firsts, options: {promotable: true}, of: {primitive: first, agent: "ocf:pacemaker:Stateful"}}
    - {clone: seconds, options: {promotable: true}, of: {primitive: second, agent: "ocf:pacemaker:Stateful"}}
    - {primitive: fs, agent: "ocf:pacemaker:Dummy"}
  constraints:
    - {colocate: fs, with: firsts, with-role: Promoted, score: INFINITY}
    - {colocate: fs, with: seconds, with-role: Promoted, score: INFINITY}
steps:
  - then:
      - stopped: fs
  - when:
      - reports: {node: a, name: master-first, value: 20}
      - reports: {node: b, name: master-second, value: 20}
      - reports: {node: a, name: master-second, value: 10}
      - reports: {node: b, name: master-first, value: 10}
    then:
      - {runs: fs, on: a}
