# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: expired-stop-still-active
about: >
  Without fencing, a failed stop expires. Nothing has stopped the resource, and no monitor or probe would find it. It still
  counts as active, so it is stopped before it starts elsewhere.
cluster:
  options: {fencing-enabled: false, enable-startup-probes: false}
  nodes: [a, b]
  resources:
    - primitive: web
      agent: "ocf:pacemaker:Dummy"
      options: {failure-timeout: 2min}
      operations: {monitor: {interval: 10s, enabled: false}}
always:
  - never-active-twice: web
steps:
  - then:
      - {runs: web, on: a}
  - when:
      - fails: {resource: web, operation: stop, on: a}
      - standby: a
    then:
      - {resource: web, is: blocked}
  - when:
      - time-passes: 3min
    then:
      - in-order: [stop web on a, start web on b]
