# yaml-language-server: $schema=../schema/scenario.schema.json
scenario: backup-ends
about: A backup holds a resource only while it can run on its node.
cluster:
  defaults: {resource: {resource-stickiness: 100}}
  nodes: [a, b, c]
  resources:
    - {primitive: power, agent: "stonith:fence_dummy"}
    - group: site
      members:
        - {primitive: files, agent: "systemd:files", operations: {monitor: 10s}}
        - {primitive: store, agent: "systemd:store", operations: {monitor: 10s}}
    - {primitive: index, agent: "systemd:index"}
    - {clone: mirrors, of: {primitive: mirror, agent: "systemd:mirror"}}
  constraints:
    - {locate: site, on: a, score: 20}
    - {locate: site, on: b, score: 10}
    - {colocate: index, with: site, score: INFINITY}
steps:
  - then:
      - {runs: site, on: a}
  - step: the held resource fails, and does not start again
    when:
      - reports: {node: a, name: backup, value: store}
      - fails: {resource: store, operation: start, code: 1, times: always, on: a}
      - fails: {resource: store, operation: monitor, code: 7}
    then:
      - {runs: site, on: b}
  - step: the node of the held resource shuts down
    when:
      - reports: {node: a, name: backup, value: none}
      - reports: {node: b, name: backup, value: store}
      - shuts-down: b
    then:
      - never: fence b
      - {runs: site, on: c}
  - step: a resource that the held one must run with has to leave
    when:
      - comes-up: b
      - reports: {node: c, name: backup, value: index}
      - add-constraint: {locate: site, on: c, score: -INFINITY}
    then:
      - {stopped: index}
      - never: start index
  - step: a resource in a clone is held by its name
    when:
      - reports: {node: c, name: backup, value: mirror}
      - standby: c
    then:
      - never: stop mirror
