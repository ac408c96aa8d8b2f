# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: ordered-on-different-nodes
about: >
  With collocated off, the members of a group are distributed over the nodes. A member still stops with the one before it.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - group: chain
      options: {collocated: false}
      members:
        - {primitive: m1, agent: "ocf:pacemaker:Dummy"}
        - {primitive: m2, agent: "ocf:pacemaker:Dummy"}
steps:
  - then:
      - {runs: m1, on: a}
      - {runs: m2, on: b}
  - when:
      - resource-options: {resource: m1, values: {target-role: Stopped}}
    then:
      - stopped: m1
      - stopped: m2
