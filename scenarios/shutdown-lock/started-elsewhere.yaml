# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: started-elsewhere
about: >
  With shutdown-lock, a resource is reserved for a node that was shut down. An operator starts it manually on another
  node. Once a monitor finds it there, it is no longer reserved.
cluster:
  options: {fencing-enabled: false, shutdown-lock: true}
  nodes: [a, b, c]
  resources:
    - primitive: web
      agent: "ocf:pacemaker:Dummy"
      operations:
        - {operation: monitor, interval: 10s}
        - {operation: monitor, interval: 20s, role: Stopped}
always:
  - never-active-twice: web
steps:
  - then:
      - {runs: web, on: a}
  - when:
      - shuts-down: a
    then:
      - stopped: web
  - when:
      - started-manually: {resource: web, on: b}
      - time-passes: 1min
    then:
      - {runs: web, on: [b]}
  - when:
      - comes-up: a
      - standby: b
    then:
      - happens: stop web on b
      - happens: start web
