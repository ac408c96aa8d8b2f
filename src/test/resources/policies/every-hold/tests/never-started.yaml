scenario: never-started
about: A held member that has never run stays stopped, and so does its group.
cluster:
  options: {fencing-enabled: false, x-hold: Stays}
  nodes: [a, b, c]
  resources:
    - group: site
      members:
        - {primitive: disk, agent: "ocf:pacemaker:Dummy"}
        - {primitive: held, agent: "ocf:pacemaker:Dummy"}
steps:
  - then:
      - stopped: site
