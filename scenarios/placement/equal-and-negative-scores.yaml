# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: equal-and-negative-scores
about: >
  A resource with a positive score for its node stays there, even if an emptier node is as good. It never runs on a node
  for which the sum of its scores is negative.
cluster:
  options: {fencing-enabled: false}
  defaults: {resource: {resource-stickiness: 0}}
  nodes: [a, b]
  resources:
    - {primitive: db, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: mail, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
  constraints:
    - {locate: db, on: a, score: 100}
    - {locate: web, on: a, score: 10}
    - {locate: web, on: b, score: 10}
    - {locate: mail, on: b, score: -10}
steps:
  - then:
      - {runs: [db, mail], on: a}
      - {runs: web, on: b}
  - when:
      - standby: b
    then:
      - {runs: [db, web, mail], on: a}
  - when:
      - unstandby: b
    then:
      - {runs: [db, web, mail], on: a}
      - never: stop web
  - when:
      - standby: a
    then:
      - {runs: [db, web], on: b}
      - stopped: mail
