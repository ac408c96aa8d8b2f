# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: last-instance-underneath-stays
about: >
  An unmanaged group is ordered after a clone. One instance has failed, so the other may not leave.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b, c]
  resources:
    - {clone: storage, of: {primitive: disk, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}}
    - {group: site, members: [{primitive: web, agent: "ocf:pacemaker:Dummy"}]}
  constraints:
    - {locate: site, on: c, score: 10}
    - {locate: storage, on: c, score: -INFINITY}
    - {order: [storage, site]}
steps:
  - then:
      - {runs: web, on: c}
  - when:
      - enters-maintenance: c
    then:
      - never: stop storage
  - when:
      - fails: {resource: disk, operation: monitor, on: a, code: 1, times: 1}
      - standby: b
    then:
      - {runs: web, on: c}
      - never: [stop storage on b]
