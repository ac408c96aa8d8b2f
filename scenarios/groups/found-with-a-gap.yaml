# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: found-with-a-gap
about: >
  An operator started the first and the last member manually. The last one stops before the middle one starts, so that
  the order of the group is kept.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - group: site
      members:
        - {primitive: m1, agent: "ocf:pacemaker:Dummy"}
        - {primitive: m2, agent: "ocf:pacemaker:Dummy"}
        - {primitive: m3, agent: "ocf:pacemaker:Dummy"}
steps:
  - when:
      - started-manually: {resource: m1, on: a}
      - started-manually: {resource: m3, on: a}
    then:
      - in-order: [stop m3 on a, start m2 on a, start m3 on a]
      - never: stop m1
      - {runs: site, on: a}
