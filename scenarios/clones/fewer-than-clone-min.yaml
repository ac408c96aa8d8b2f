# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: fewer-than-clone-min
about: >
  A resource is ordered after a clone with clone-min. It runs while enough instances do, and does not restart with one.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b, c]
  resources:
    - {clone: dbs, options: {clone-min: 2}, of: {primitive: db, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}}
    - {primitive: web, agent: "ocf:pacemaker:Dummy"}
  constraints:
    - {order: [dbs, web]}
    - {locate: web, on: a, score: 50}
steps:
  - then:
      - {runs: web, on: a}
  - when:
      - fails: {resource: db, operation: monitor, on: a, times: 1}
    then:
      - happens: start db on a
      - never: stop web
  - when:
      - standby: c
    then:
      - never: stop web
  - when:
      - standby: b
    then:
      - stopped: web
