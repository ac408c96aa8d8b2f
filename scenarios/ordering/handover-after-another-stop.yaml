# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: handover-after-another-stop
about: >
  A new service must start before the old one stops. The node has capacity for both once a batch job has stopped, so the
  start waits for that stop only. A further service waits for all stops.
cluster:
  options: {fencing-enabled: false, placement-strategy: utilization}
  nodes: {a: {utilization: {cpu: 2}}}
  resources:
    - {primitive: old, agent: "ocf:pacemaker:Dummy", utilization: {cpu: 1}}
    - {primitive: batch, agent: "ocf:pacemaker:Dummy", utilization: {cpu: 1}}
    - {primitive: report, agent: "ocf:pacemaker:Dummy", utilization: {cpu: 1}, options: {target-role: Stopped}}
    - {primitive: new, agent: "ocf:pacemaker:Dummy", utilization: {cpu: 1}, options: {target-role: Stopped}}
  constraints:
    - {order: [start new, stop old], kind: Optional, symmetrical: false}
always:
  - {at-most: 2, on: a}
steps:
  - then:
      - happens: [start old on a, start batch on a]
  - when:
      - resource-options: {resource: old, values: {target-role: Stopped}}
      - resource-options: {resource: batch, values: {target-role: Stopped}}
      - resource-options: {resource: report, values: {target-role: Started}}
      - resource-options: {resource: new, values: {target-role: Started}}
    then:
      - in-order: [stop batch, start new, stop old, start report]
