# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: capacity-of-a-resource-that-cannot-stop
about: >
  A service is to stop and free its capacity, but may not stop before its successor has started. Another service does
  not start in its place until it has really stopped.
cluster:
  options: {fencing-enabled: false, placement-strategy: utilization}
  nodes: {a: {utilization: {cpu: 1}}}
  resources:
    - {primitive: old, agent: "ocf:pacemaker:Dummy", utilization: {cpu: 1}}
    - {primitive: successor, agent: "ocf:pacemaker:Dummy", options: {target-role: Stopped}}
    - {primitive: batch, agent: "ocf:pacemaker:Dummy", utilization: {cpu: 1}, options: {target-role: Stopped}}
  constraints:
    - {order: [start successor, stop old], symmetrical: false}
steps:
  - then:
      - {runs: old, on: a}
  - when:
      - resource-options: {resource: old, values: {target-role: Stopped}}
      - resource-options: {resource: batch, values: {target-role: Started}}
    then:
      - never: [stop old, start batch]
  - when:
      - resource-options: {resource: successor, values: {target-role: Started}}
    then:
      - in-order: [start successor, stop old, start batch]
