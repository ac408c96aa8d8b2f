# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: unique-groups-spread
about: >
  The instances of a unique cloned group spread, although another group already makes one node the busier one.
cluster:
  nodes: [a, b]
  resources:
    - {primitive: power, agent: "stonith:fence_dummy"}
    - group: site
      members:
        - {primitive: files, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
        - {primitive: cache, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
        - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - clone: gateways
      options: {globally-unique: true, clone-max: 2, clone-node-max: 2}
      of:
        group: gateway
        members:
          - {primitive: inside, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
          - {primitive: outside, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
          - {primitive: route, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
steps:
  - then:
      - {runs: gateways, on: [a, b]}
