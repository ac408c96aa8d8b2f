# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: another-agent
about: >
  An operator replaced the agent of an active resource. The cluster stops the service that the old agent started, and
  starts the resource with the new agent.
cluster: another-agent.xml
steps:
  - then:
      - in-order: [stop web on a, start web on a]
      - {rules-about: web, mention: "startedBy=ocf:pacemaker:Dummy"}
