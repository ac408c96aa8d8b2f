# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: found-twice-and-blocked
about: >
  One member of a group is active on two nodes, and multiple-active is block. No member of the group is started or
  stopped.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - group: site
      options: {multiple-active: block}
      members:
        - {primitive: m1, agent: "ocf:pacemaker:Dummy"}
        - {primitive: m2, agent: "ocf:pacemaker:Dummy"}
steps:
  - when:
      - started-manually: {resource: m1, on: a}
      - started-manually: {resource: m1, on: b}
    then:
      - {runs: m1, on: [a, b]}
      - {resource: m2, is: blocked}
      - never: [stop m1, start m2]
