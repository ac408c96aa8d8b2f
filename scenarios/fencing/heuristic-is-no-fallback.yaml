# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: heuristic-is-no-fallback
about: A ping that is alone in its level fences nothing. Before a power device in the same level, it does no harm.
cluster:
  nodes: [a, b, c]
  resources:
    - {primitive: power, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "a,b,c"}}
    - {primitive: ping, agent: "stonith:fence_heuristics_ping", parameters: {pcmk_host_list: "a,b"}}
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
  fencing:
    - {node: a, level: 1, devices: [ping, power]}
    - {node: b, level: 1, devices: [ping]}
  constraints:
    - {locate: web, on: a, score: 200}
    - {locate: web, on: b, score: 100}
always:
  - never-active-twice: [web]
steps:
  - then:
      - {runs: web, on: a}
      - {finding: fencing-only-observes, for: b}
  - when:
      - stops-answering: a
    then:
      - in-order: [fence a, start web]
      - {runs: web, on: b}
  - when:
      - comes-up: a
    then:
      - {runs: web, on: a}
  - when:
      - stops-answering: b
    then:
      - {node: b, is: unclean}
