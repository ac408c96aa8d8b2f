# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: another-agent-after-failures
about: >
  A failed start has banned a resource from its only node. An operator has replaced the agent since, so the failure is
  forgotten, and the new agent starts the resource.
cluster: another-agent-after-failures.xml
steps:
  - then:
      - {failures: web, on: a, count: 0}
      - {runs: web, on: a}
