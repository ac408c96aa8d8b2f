# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: watchdog-as-last-level
about: >
  The fencing device is dead. An operator fences a node whose last fencing level is its watchdog, and its service
  moves. A node without that level stays unclean, although it has a watchdog too.
cluster:
  options: {fencing-watchdog-timeout: -1}
  nodes: {a: {watchdog: 25s}, b: {watchdog: 25s}, c: {watchdog: 25s}}
  resources:
    - {primitive: ipmi, agent: "stonith:fence_dummy", parameters: {pcmk_host_list: a b c}}
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
  constraints:
    - {locate: web, on: c, score: 200}
    - {locate: web, on: b, score: 100}
  fencing:
    - {node: c, level: 1, devices: [ipmi]}
    - {node: c, level: 2, devices: [watchdog]}
always:
  - never-active-twice: [web]
steps:
  - then:
      - {runs: web, on: c}
  - when:
      - fence-device-fails: ipmi
      - fencing-requested: c
    then:
      - in-order: [fence c, start web]
      - {runs: web, on: b}
  - when:
      - comes-up: c
      - stops-answering: b
    then:
      - {node: b, is: unclean}
      - {runs: web, on: b}
