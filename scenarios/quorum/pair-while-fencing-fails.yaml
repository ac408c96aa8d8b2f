# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: pair-while-fencing-fails
about: >
  Until it has fenced the other member, a member of a pair restarts its own services in place. It takes nothing over, not even a
  service that requires no fencing.
cluster:
  nodes: [ash, elm]
  witnesses: []
  resources:
    - {primitive: web, agent: "systemd:nginx", operations: {monitor: 10s}}
    - {primitive: cache, agent: "systemd:cache", options: {requires: nothing}, operations: {monitor: 10s}}
    - {primitive: pdu, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "ash,elm"}}
  constraints:
    - {locate: web, on: ash, score: 10}
    - {locate: cache, on: elm, score: 10}
steps:
  - then:
      - {runs: web, on: ash}
      - {runs: cache, on: elm}
  - when:
      - fence-device-fails: pdu
      - loses-power: elm
    then:
      - stopped: cache
  - when:
      - dies: web
      - time-passes: 15s
    then:
      - happens: start web on ash
      - stopped: cache
  - when:
      - fence-device-repaired: pdu
    then:
      - in-order: [fence elm, start cache on ash]
      - never: stop web
