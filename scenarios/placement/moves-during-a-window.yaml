# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: moves-during-a-window
about: >
  The service has no stickiness from 00:05 to 00:09. It returns to its preferred node then, although the window has closed
  again when the step ends.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - primitive: web
      agent: ocf:pacemaker:Dummy
      options:
        - {when: {date: {during: {minutes: 5-9}}}, score: 2, values: {resource-stickiness: 0}}
        - values: {resource-stickiness: 100}
  constraints:
    - {locate: web, on: a, score: 10}
steps:
  - when: [{standby: a}]
    then:
      - {runs: web, on: b}
  - when: [{unstandby: a}, {time-passes: 3min}]
    then:
      - {runs: web, on: b}
  - when: [{time-passes: 10min}]
    then:
      - {runs: web, on: a}
