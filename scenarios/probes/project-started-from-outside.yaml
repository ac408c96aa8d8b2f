# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: project-started-from-outside
about: Someone runs `compose up` on an idle node. That copy is stopped, and the service is left alone.
cluster:
  nodes: [a, b, c]
  resources:
    - {primitive: shop, agent: "compose:shop", parameters: {project_directory: /srv/shop}, operations: {monitor: 10s}}
    - {primitive: power, agent: "stonith:fence_dummy", parameters: {pcmk_host_list: "a b c"}}
  constraints:
    - {locate: shop, on: a, score: 100}
steps:
  - then:
      - {runs: shop, on: a}
  - when:
      - started-manually: {resource: shop, on: b}
      - time-passes: 10s
    then:
      - {happens: stop shop on b}
      - {never: stop shop on a}
      - {runs: shop, on: a}
