# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: second-level
about: >
  When the devices of the first level fail, those of the second fence the node.
cluster:
  nodes: [a, b, c]
  resources:
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: first, agent: "stonith:fence_dummy", parameters: {pcmk_host_list: a}}
    - {primitive: second, agent: "stonith:fence_apc", parameters: {pcmk_host_list: a}}
  constraints:
    - {locate: web, on: a, score: 10}
  fencing:
    - {node: a, level: 1, devices: first}
    - {node: a, level: 2, devices: second}
always:
  - never-active-twice: web
steps:
  - then:
      - {runs: web, on: a}
  - when:
      - fence-device-fails: first
      - loses-power: a
    then:
      - {node: a, is: offline}
      - in-order: [fence a, start web on b]
      - {runs: web, on: b}
