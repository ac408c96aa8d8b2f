# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: by-date
about: >
  A location rule with a date condition applies only while the condition is true, alone or combined with a node attribute.
  The same is true for options with a date condition.
cluster:
  options: {fencing-enabled: false}
  nodes:
    a: {attributes: {rack: r1}}
    b: {attributes: {rack: r2}}
  resources:
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: mail, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - primitive: report
      agent: ocf:pacemaker:Dummy
      options:
        - {when: {date: {during: {hours: 0-5}}}, score: 1, values: {target-role: Stopped}}
        - values: {target-role: Started}
  constraints:
    - {locate: web, on: a, score: 10}
    - locate: web
      where: {all: [{date: {after: "2026-01-01T01:00:00Z", lasting: {hours: 1}}}, {attribute: rack, is: r1}]}
      score: -INFINITY
    - {locate: mail, on: b, score: 10}
    - {locate: mail, where: {any: [{date: {during: {hours: 1}}}, {attribute: rack, is: r3}]}, score: -INFINITY}
steps:
  - then:
      - {runs: web, on: a}
      - {runs: mail, on: b}
      - stopped: report
  - when: [{time-passes: 90min}]
    then:
      - {runs: web, on: b}
      - stopped: mail
  - when: [{time-passes: 5h}]
    then:
      - {runs: web, on: a}
      - {runs: mail, on: b}
      - {runs: report, on: a}
