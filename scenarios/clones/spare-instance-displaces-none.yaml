# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: spare-instance-displaces-none
about: >
  An instance without a node does not take the place of one that runs, whatever a dependent prefers.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - {clone: caches, of: {primitive: cache, agent: "systemd:cache"}}
    - {primitive: web, agent: "systemd:web", options: {critical: false}}
  constraints:
    - {colocate: web, with: caches, score: INFINITY}
    - {locate: web, on: a, score: 50}
steps:
  - then:
      - {runs: caches, on: [a, b]}
  - when:
      - standby: b
    then:
      - {runs: [caches, web], on: a}
      - never: stop cache on a
