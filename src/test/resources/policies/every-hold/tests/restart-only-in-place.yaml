scenario: restart-only-in-place
about: A group with a held member restarts on its node, although another one is better by now.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b, c]
  resources:
    - group: site
      members:
        - {primitive: disk, agent: "ocf:pacemaker:Dummy"}
        - {primitive: held, agent: "ocf:pacemaker:Dummy"}
        - {primitive: web, agent: "ocf:pacemaker:Dummy"}
steps:
  - then:
      - {runs: site, on: a}
  - when:
      - cluster-options: {x-hold: Stays}
      - add-constraint: {locate: site, on: b, score: INFINITY}
      - resource-options: {resource: disk, values: {target-role: Stopped}}
    then:
      - stopped: site
  - when:
      - resource-options: {resource: disk, values: {target-role: Started}}
    then:
      - {runs: site, on: a}
  - when:
      - resource-options: {resource: held, values: {target-role: Stopped}}
    then:
      - stopped: held
  - when:
      - resource-options: {resource: held, values: {target-role: Started}}
    then:
      - {runs: site, on: a}
  - step: no half of the group starts elsewhere
    when:
      - loses-power: a
    then:
      - never: start disk
  - when:
      - cluster-options: {x-hold: none}
    then:
      - {runs: site, on: b}
