# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: priority-delay-with-power-check
about: >
  The node with the higher priority loses power. With priority-fencing-power-check, the other node asks the fencing
  device, learns that there is no fencing race, and fences it without waiting for priority-fencing-delay.
cluster:
  options: {priority-fencing-delay: 15s, priority-fencing-power-check: true}
  nodes: [a, b]
  resources:
    - {primitive: fence-a, agent: "stonith:fence_dummy", parameters: {pcmk_host_list: a}}
    - {primitive: fence-b, agent: "stonith:fence_dummy", parameters: {pcmk_host_list: b}}
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}, options: {priority: 10}}
  constraints:
    - {locate: fence-a, on: a, score: -INFINITY}
    - {locate: fence-b, on: b, score: -INFINITY}
    - {id: web-home, locate: web, on: a, score: 10}
always:
  - never-active-twice: web
steps:
  - then:
      - {runs: web, on: a}
  - when:
      - loses-power: a
    then:
      - happens: fence a
      - {runs: web, on: b}
