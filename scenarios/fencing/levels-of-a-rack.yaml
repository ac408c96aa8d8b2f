# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: levels-of-a-rack
about: >
  A fencing level assigns the nodes of a rack to the rack's own power switch. If the switch fails, no other device
  fences these nodes, and their resources do not start elsewhere until the switch works again.
cluster:
  options: {x-suppress-fencing-device-omitted: the scenario shows that such a device is not used}
  nodes:
    a: {attributes: {rack: 7}}
    b: {attributes: {rack: 8}}
    c: {}
  resources:
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: of-all, agent: "stonith:fence_dummy", parameters: {pcmk_host_list: "a,b,c"}}
    - {primitive: of-rack-7, agent: "stonith:fence_apc", parameters: {pcmk_host_list: a}}
  constraints:
    - {locate: web, on: a, score: 10}
  fencing:
    - {attribute: rack, value: 7, level: 1, devices: of-rack-7}
always:
  - never-active-twice: web
steps:
  - then:
      - {runs: web, on: a}
  - when:
      - fence-device-fails: of-rack-7
      - loses-power: a
    then:
      - {node: a, is: unclean}
      - stopped: web
      - never: [start web on b, start web on c]
  - when:
      - fence-device-repaired: of-rack-7
    then:
      - {node: a, is: offline}
      - {runs: web, on: b}
