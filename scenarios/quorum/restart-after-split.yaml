# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: restart-after-split
about: >
  A member of a split pair restarts its own services in place. What is ordered after them on the other member restarts when the
  split has ended, and only once.
cluster:
  nodes: [ash, elm]
  witnesses: []
  resources:
    - {clone: queues, of: {primitive: queue, agent: "systemd:queue", operations: {monitor: 10s}}}
    - clone: workers
      options: {interleave: false}
      of: {primitive: worker, agent: "systemd:worker", operations: {monitor: 10s}}
    - {primitive: broker, agent: "systemd:broker", operations: {monitor: 10s}}
    - {clone: readers, of: {primitive: reader, agent: "systemd:reader", operations: {monitor: 10s}}}
    - {primitive: web, agent: "systemd:nginx", operations: {monitor: 10s}}
    - {primitive: pdu, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "ash,elm"}}
  constraints:
    - {order: [queues, workers]}
    - {order: [queues, web]}
    - {order: [broker, readers]}
    - {locate: broker, on: ash, score: 10}
    - {locate: web, on: elm, score: 10}
steps:
  - then:
      - {runs: broker, on: ash}
      - {runs: web, on: elm}
  - step: both providers die on one side of the split
    when:
      - fence-device-fails: pdu
      - network: {splits: [[ash], [elm]]}
      - time-passes: 15s
      - dies: {resource: queue, on: ash}
      - dies: broker
      - time-passes: 30s
    then:
      - happens: start queue on ash
      - happens: start broker on ash
      - never: stop worker on elm
      - never: stop reader on elm
  - step: the other side makes up for its restarts
    when:
      - network: heals
    then:
      - in-order: [stop worker on elm, start worker on elm]
      - in-order: [stop reader on elm, start reader on elm]
      - never: stop worker on ash
      - never: stop reader on ash
      - never: stop web
  - when:
      - time-passes: 20min
    then:
      - happens: nothing
