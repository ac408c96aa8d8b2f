# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: unmanaged-member-keeps-the-group
about: >
  The last member of a group is unmanaged, and its node enters standby. The member before it stops, because the group is
  not ordered. It does not start on another node, which would split the group.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - group: site
      options: {ordered: false}
      members:
        - {primitive: ip, agent: "ocf:pacemaker:Dummy"}
        - {primitive: web, agent: "ocf:pacemaker:Dummy"}
steps:
  - then:
      - {runs: site, on: a}
  - when:
      - resource-options: {resource: web, values: {is-managed: false}}
      - standby: a
    then:
      - {runs: web, on: a}
      - never: start ip on b
  - when:
      - resource-options: {resource: web, values: {is-managed: true}}
    then:
      - {runs: site, on: b}
