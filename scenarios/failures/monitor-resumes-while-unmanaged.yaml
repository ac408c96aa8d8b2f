# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: monitor-resumes-while-unmanaged
about: >
  The monitor of an unmanaged resource fails once. The cluster clears no fail count of such a resource, but when the failure
  expires, the monitor reports again.
cluster:
  options: {fencing-enabled: false}
  nodes: [a]
  resources:
    - {primitive: web, agent: "ocf:pacemaker:Dummy", options: {failure-timeout: 1min}, operations: {monitor: 1h}}
steps:
  - then:
      - {runs: web, on: a}
  - when:
      - resource-options: {resource: web, values: {is-managed: false}}
      - fails: {resource: web, operation: monitor, on: a, code: 1}
    then:
      - {resource: web, is: failed}
  - when:
      - time-passes: 3min
    then:
      - happens: monitor web on a
      - never: stop web
