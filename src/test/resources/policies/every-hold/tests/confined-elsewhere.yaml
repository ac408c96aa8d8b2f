scenario: confined-elsewhere
about: A hold and a confinement to another node both apply, so a stopped resource starts on neither node.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - {primitive: held, agent: "ocf:pacemaker:Dummy"}
steps:
  - then:
      - {runs: held, on: a}
  - when:
      - cluster-options: {x-hold: Stays, x-confine: b}
      - resource-options: {resource: held, values: {target-role: Stopped}}
    then:
      - stopped: held
  - when:
      - resource-options: {resource: held, values: {target-role: Started}}
    then:
      - stopped: held
  - when:
      - cluster-options: {x-hold: none}
    then:
      - {runs: held, on: b}
