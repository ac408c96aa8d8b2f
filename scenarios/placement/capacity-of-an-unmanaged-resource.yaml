# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: capacity-of-an-unmanaged-resource
about: >
  A resource with a higher priority does not get the capacity of one that the cluster may not stop.
cluster:
  options: {fencing-enabled: false, placement-strategy: utilization}
  nodes: {a: {utilization: {cpu: 1}}}
  resources:
    - {primitive: old, agent: "systemd:old", utilization: {cpu: 1}}
    - {primitive: new, agent: "systemd:new", utilization: {cpu: 1}, options: {priority: 10, target-role: Stopped}}
steps:
  - then:
      - {runs: old, on: a}
  - when:
      - resource-options: {resource: old, values: {is-managed: false}}
      - resource-options: {resource: new, values: {target-role: Started}}
    then:
      - {runs: old, on: a}
      - stopped: new
