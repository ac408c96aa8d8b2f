# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: optional-order-after-a-clone
about: >
  A virtual machine has an optional order after a cloned service. When its node enters standby, the service there stops
  only after the whole live migration.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - {clone: hypervisors, of: {primitive: hypervisor, agent: "systemd:libvirtd"}}
    - {primitive: vm, agent: "ocf:pacemaker:Dummy", options: {allow-migrate: true}}
  constraints:
    - {order: [hypervisors, vm], kind: Optional}
steps:
  - then:
      - {runs: vm, on: a}
  - when:
      - standby: a
    then:
      - in-order: [migrate vm, stop vm on a, stop hypervisor on a]
      - {runs: vm, on: b}
