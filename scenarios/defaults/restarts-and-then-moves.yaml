# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: restarts-and-then-moves
about: A service of two lines is restarted where it dies, and moves after its third failure there.
cluster:
  nodes: [a, b]
  witnesses: [w]
  resources:
    - {primitive: web, agent: "systemd:nginx"}
    - {primitive: power, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "a,b"}}
steps:
  - then:
      - {runs: web, on: a}
  - when:
      - dies: web
      - time-passes: 20s
      - dies: web
      - time-passes: 20s
    then:
      - happens: start web on a
      - {runs: web, on: a}
  - when:
      - dies: web
      - time-passes: 20s
    then:
      - {runs: web, on: b}
