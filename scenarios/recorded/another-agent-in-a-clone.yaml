# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: another-agent-in-a-clone
about: >
  An operator replaced the agent of a clone. Each instance is stopped before its history is deleted, and starts with the
  new agent.
cluster: another-agent-in-a-clone.xml
steps:
  - then:
      - in-order: [stop web on a, start web on a]
      - in-order: [stop web on b, start web on b]
