# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: device-hangs
about: >
  Two nodes lose contact with each other, and the first device that can fence node b does not answer. Node a
  runs the service, and uses the second device within its slot. So a still fences b first.
cluster:
  nodes: [a, b]
  resources:
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: of-a, agent: "stonith:fence_dummy", parameters: {pcmk_host_list: a}}
    - {primitive: of-b, agent: "stonith:fence_dummy", parameters: {pcmk_host_list: b}}
    - {primitive: of-b-too, agent: "stonith:fence_apc", parameters: {pcmk_host_list: b}}
  constraints:
    - {locate: of-a, on: a, score: -INFINITY}
    - {locate-pattern: "of-b.*", on: b, score: -INFINITY}
    - {locate: web, on: a, score: 10}
  fencing:
    - {node: b, level: 1, devices: of-b}
    - {node: b, level: 2, devices: of-b-too}
always:
  - never-active-twice: web
steps:
  - then:
      - {runs: web, on: a}
  - when:
      - fence-device-hangs: of-b
      - network: {splits: [[a], [b]]}
    then:
      - happens: fence b
      - never: fence a
      - {because: fence b, says: no longer part of the cluster}
