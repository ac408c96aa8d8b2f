# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: dependent-of-blocked-instance
about: An instance that an interleaved order keeps from starting is no place for its dependent.
cluster:
  nodes: {node1: {attributes: {master-store: 20}}, node2: {attributes: {master-store: 10}}}
  resources:
    - {primitive: power, agent: "stonith:fence_ipmilan"}
    - {clone: stores, options: {promotable: true}, of: {primitive: store, agent: "ocf:pacemaker:Stateful"}}
    - {clone: gateways, options: {interleave: true}, of: {primitive: gateway, agent: "systemd:gateway"}}
    - {primitive: reports, agent: "systemd:reports"}
  constraints:
    - {order: [promote stores, start gateways]}
    - {order: [start gateways, start reports]}
    - {colocate: reports, with: gateways, score: INFINITY}
    - {locate: reports, on: node2, score: 5}
steps:
  - then: [{runs: reports, on: node1}]
  - when: [{time-passes: 2min}]
    then: [{never: stop reports}]
  - when: [{standby: node1}]
    then: [{runs: reports, on: node2}]
