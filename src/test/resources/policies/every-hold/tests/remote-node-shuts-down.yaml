scenario: remote-node-shuts-down
about: A hold of its connection does not keep a remote node from shutting down.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b, c]
  resources:
    - {primitive: held, agent: "ocf:pacemaker:remote"}
steps:
  - then:
      - {node: held, is: online}
  - when:
      - cluster-options: {x-hold: Stays}
      - shuts-down: held
    then:
      - {node: held, is: offline}
