scenario: former-keys
about: Uses the events that were renamed after release 0.2.0.
cluster:
  nodes: [a, b, c]
  resources:
    - {primitive: web, agent: "systemd:nginx", operations: {monitor: 10s}}
    - {primitive: fencer, agent: "stonith:fence_ipmilan"}
  constraints:
    - {locate: web, on: a, score: 50}
steps:
  - when:
      - fails: {resource: web, operation: start, times: always}
    then:
      - stopped: web
  - when:
      - mended: [web]
      - cleaned-up: web
    then:
      - {runs: web, on: a}
  - when:
      - started-by-hand: {resource: web, on: b}
    then:
      - {runs: web, on: [a, b]}
  - when:
      - fence-device-breaks: fencer
      - loses-power: b
    then:
      - {node: b, is: unclean}
  - when:
      - fence-device-mended: fencer
    then:
      - happens: fence b
