# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: pair-without-fencing
about: >
  Two members without a witness and without fencing never fail over. The remaining one does nothing until the other one is back,
  has left in order, or is confirmed to be off.
cluster:
  options: {fencing-enabled: false}
  nodes: [ash, elm]
  witnesses: []
  defaults: {resource: {resource-stickiness: 100}}
  resources:
    - {primitive: web, agent: "systemd:nginx", operations: {monitor: 10s}}
steps:
  - then:
      - {runs: web, on: ash}
      - {finding: pair-never-fails-over}
  - step: a split starts no second copy
    when:
      - network: {splits: [[ash], [elm]]}
      - time-passes: 2min
    then:
      - happens: nothing
  - when:
      - network: heals
    then:
      - {runs: web, on: ash}
  - when:
      - loses-power: ash
      - time-passes: 5min
    then:
      - stopped: web
  - when:
      - confirmed-down: ash
    then:
      - {runs: web, on: elm}
  - step: the member that has continued alone needs no second vote after a boot
    when:
      - loses-power: elm
      - comes-up: elm
    then:
      - {runs: web, on: elm}
  - when:
      - comes-up: ash
    then:
      - {runs: web, on: elm}
  - step: a member that shuts down hands its services over
    when:
      - shuts-down: elm
    then:
      - {runs: web, on: ash}
  - when:
      - dies: web
      - time-passes: 15s
    then:
      - happens: start web on ash
