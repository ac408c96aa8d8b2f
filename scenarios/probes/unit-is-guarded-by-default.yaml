# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: unit-is-guarded-by-default
about: >
  Without any option, a unit can be started by hand only on the node that holds its claim. A unit that has
  run since before the cluster is adopted.
cluster:
  nodes: [a, b, c]
  defaults: {resource: {resource-stickiness: 100}}
  resources:
    - {primitive: web, agent: "systemd:web", operations: {monitor: 1min}}
    - {primitive: power, agent: "stonith:fence_dummy", parameters: {pcmk_host_list: "a b c"}}
steps:
  - when:
      - started-manually: {resource: web, on: b}
    then:
      - {runs: web, on: b}
  - step: another node refuses the start, as it does at boot
    when:
      - started-manually: {resource: web, on: a}
      - time-passes: 10s
    then:
      - {never-active-twice: web}
  - step: the former node refuses it after a move
    when:
      - standby: b
      - time-passes: 10s
      - started-manually: {resource: web, on: b}
      - time-passes: 10s
    then:
      - {never-active-twice: web}
