# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: level-by-pattern
about: >
  Two fencing levels match a node: one by a pattern for its name, and one by its rack. Only the device of the pattern
  fences it.
cluster:
  options: {x-suppress-fencing-device-omitted: the scenario shows that such a device is not used}
  nodes:
    db1: {attributes: {rack: 7}}
    db2: {attributes: {rack: 7}}
    db3: {}
  resources:
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: of-databases, agent: "stonith:fence_dummy", parameters: {pcmk_host_list: "db1,db2,db3"}}
    - {primitive: of-rack-7, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "db1,db2"}}
  constraints:
    - {locate: web, on: db1, score: 10}
  fencing:
    - {attribute: rack, value: 7, level: 1, devices: of-rack-7}
    - {pattern: "^db", level: 1, devices: of-databases}
always:
  - never-active-twice: web
steps:
  - then:
      - {runs: web, on: db1}
  - when:
      - fence-device-fails: of-databases
      - loses-power: db1
    then:
      - {node: db1, is: unclean}
      - stopped: web
  - when:
      - fence-device-repaired: of-databases
    then:
      - {node: db1, is: offline}
      - {runs: web, on: db2}
