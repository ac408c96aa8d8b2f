# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: stays-when-a-node-returns
about: Healthy services stay where they are when a node returns.
cluster:
  nodes: [a, b]
  witnesses: [w]
  resources:
    - {primitive: web, agent: "systemd:nginx"}
    - {primitive: mail, agent: "systemd:postfix"}
    - {primitive: power, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "a,b"}}
steps:
  - then:
      - {runs: web, on: a}
      - {runs: mail, on: b}
  - when:
      - loses-power: a
    then:
      - {runs: web, on: b}
      - {runs: mail, on: b}
  - when:
      - comes-up: a
    then:
      - never: [stop web, stop mail]
