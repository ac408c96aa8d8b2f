# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: found-with-a-gap-and-stopped
about: >
  A group is to be stopped, and only its first and its last member are found active. The last one still stops first.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - group: site
      options: {target-role: Stopped}
      members:
        - {primitive: m1, agent: "ocf:pacemaker:Dummy"}
        - {primitive: m2, agent: "ocf:pacemaker:Dummy"}
        - {primitive: m3, agent: "ocf:pacemaker:Dummy"}
steps:
  - when:
      - started-manually: {resource: m1, on: a}
      - started-manually: {resource: m3, on: a}
    then:
      - in-order: [stop m3 on a, stop m1 on a]
      - stopped: site
