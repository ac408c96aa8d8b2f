# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: failed-start-outlasts-its-timeout
about: >
  A start fails, and the resource is unmanaged before it can be stopped. The failure outlasts its failure-timeout, because
  the resource may be half started. It expires once a later operation has shown the state.
cluster:
  options: {fencing-enabled: false}
  nodes: [a]
  resources:
    - primitive: web
      agent: ocf:pacemaker:Dummy
      options: {failure-timeout: 1min}
      operations: {monitor: {interval: 10s, enabled: false}}
steps:
  - when:
      - fails: {resource: web, operation: start, on: a}
      - during:
          action: start web on a
          event: {resource-options: {resource: web, values: {is-managed: false}}}
    then:
      - never: stop web
  - when:
      - time-passes: 5min
    then:
      - {resource: web, is: failed}
  - when:
      - resource-options: {resource: web, values: {is-managed: true}}
    then:
      - {runs: web, on: a}
      - {failures: web, on: a, count: 0}
