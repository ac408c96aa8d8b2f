# yaml-language-server: $schema=../schema/scenario.schema.json
scenario: third-failure
about: The node of db is fenced after three failed monitors in ten minutes, that of another service after the first.
cluster:
  nodes: [node1, node2]
  resources:
    - {primitive: fencer, agent: "stonith:fence_dummy"}
    - primitive: db
      agent: ocf:pacemaker:Dummy
      options: {x-fence-after: 3, migration-threshold: INFINITY}
      operations: {monitor: {interval: 10s, on-fail: fence}}
    - primitive: other
      agent: ocf:pacemaker:Dummy
      operations: {monitor: {interval: 10s, on-fail: fence}}
  constraints:
    - {locate: db, on: node1, score: 100}
    - {locate: other, on: node2, score: 100}
steps:
  - step: the first failure
    when: [{fails: {resource: db, operation: monitor, on: node1}}]
    then:
      - never: fence node1
      - in-order: [stop db on node1, start db on node1]
  - step: the second one, eight minutes later
    when: [{time-passes: 8min}, {fails: {resource: db, operation: monitor, on: node1}}]
    then: [{never: fence node1}]
  - step: the third one, after sixteen minutes, is the second within ten
    when: [{time-passes: 8min}, {fails: {resource: db, operation: monitor, on: node1}}]
    then: [{never: fence node1}, {failures: db, on: node1, count: 3}, {runs: db, on: node1}]
  - step: the fourth one is the third within ten
    when: [{time-passes: 1min}, {fails: {resource: db, operation: monitor, on: node1}}]
    then: [{in-order: [fence node1, start db on node2]}]
  - step: other services have their node fenced at once
    when: [{comes-up: node1}, {fails: {resource: other, operation: monitor, on: node2}}]
    then: [{happens: fence node2}]
