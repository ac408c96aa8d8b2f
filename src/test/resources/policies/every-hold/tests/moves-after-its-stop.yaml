scenario: moves-after-its-stop
about: A held service that has failed too often on its node moves, even if another node is available only after its stop.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b, c]
  resources:
    - {primitive: held, agent: "ocf:pacemaker:Dummy", options: {migration-threshold: 1}, operations: {monitor: 10s}}
steps:
  - then:
      - {runs: held, on: a}
  - when:
      - cluster-options: {x-hold: Stays}
      - standby: [b, c]
      - fails: {resource: held, operation: monitor, code: 7}
    then:
      - stopped: held
  - when:
      - unstandby: b
    then:
      - {runs: held, on: b}
