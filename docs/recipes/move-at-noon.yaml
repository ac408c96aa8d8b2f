# yaml-language-server: $schema=../schema/scenario.schema.json
scenario: move-at-noon
about: An operator moves a group and the service that must run with it, although it is not night.
clock: 2026-01-01T12:00:00Z
cluster:
  options: {fencing-enabled: false}
  nodes: [node1, node2]
  resources:
    - group: shop
      members:
        - {primitive: ip, agent: "ocf:pacemaker:Dummy"}
        - {primitive: web, agent: "ocf:pacemaker:Dummy"}
    - {primitive: cache, agent: "ocf:pacemaker:Dummy"}
  constraints:
    - {colocate: cache, with: shop, score: INFINITY}
steps:
  - then: [{runs: shop, on: node1}]
  - when: [{add-constraint: {locate: shop, on: node2, score: 1000}}]
    then: [{happens: nothing}]
  - when: [{add-constraint: {id: cli-prefer-shop, locate: shop, on: node2, score: INFINITY}}]
    then: [{runs: shop, on: node2}, {runs: cache, on: node2}]
