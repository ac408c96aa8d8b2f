# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: returns-in-maintenance
about: >
  A daemon is replaced by a newer one while its node is in maintenance. Probes find the services that kept running, and
  these continue to run, even if maintenance ends at the same time.
cluster:
  options: {fencing-enabled: true}
  nodes: [a, b]
  resources:
    - {primitive: till, agent: "ocf:heartbeat:Dummy", operations: {monitor: 10s}}
    - {primitive: power, agent: "stonith:fence_dummy"}
  constraints:
    - {locate: till, on: a, score: 50}
always:
  - never-active-twice: till
steps:
  - then:
      - {runs: till, on: a}
  - when:
      - enters-maintenance: a
      - shuts-down: a
    then:
      - never: start till
  - when:
      - answers-again: a
    then:
      - {runs: till, on: a}
  - when:
      - shuts-down: a
    then:
      - never: start till
  - when:
      - leaves-maintenance: a
      - answers-again: a
    then:
      - {runs: till, on: a}
      - never: stop till
      - never: fence a
