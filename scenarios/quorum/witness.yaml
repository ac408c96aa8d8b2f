# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: witness
about: The side of a split that reaches the witness continues. Without the witness, one of two members has no majority.
cluster:
  nodes: [ash, elm]
  witnesses: [arbiter]
  defaults: {resource: {resource-stickiness: 100}}
  resources:
    - {primitive: web, agent: "systemd:nginx", operations: {monitor: 10s}}
    - {primitive: pdu, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "ash,elm"}}
  constraints:
    - {locate: web, on: ash, score: 10}
steps:
  - then:
      - {runs: web, on: ash}
  - when:
      - network: {splits: [[ash], [elm, arbiter]]}
    then:
      - in-order: [fence ash, start web on elm]
      - never: fence elm
  - when:
      - network: heals
      - comes-up: ash
    then:
      - {runs: web, on: elm}
  - when:
      - loses-power: arbiter
    then:
      - happens: nothing
  - when:
      - loses-power: ash
    then:
      - {quorum: lost}
      - stopped: web
  - when:
      - comes-up: arbiter
    then:
      - in-order: [fence ash, start web on elm]
