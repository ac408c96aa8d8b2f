# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: underneath-an-unmanaged-member
about: >
  The members before an unmanaged member of a group are not stopped.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - group: site
      members:
        - {primitive: disk, agent: "ocf:pacemaker:Dummy"}
        - {primitive: web, agent: "ocf:pacemaker:Dummy"}
  constraints:
    - {locate: site, on: a, score: 50}
steps:
  - then:
      - {runs: site, on: a}
  - when:
      - resource-options: {resource: web, values: {is-managed: false}}
      - resource-options: {resource: disk, values: {target-role: Stopped}}
    then:
      - never: stop disk
      - {runs: site, on: a}
