# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: unit-started-from-outside
about: >
  Something starts an unguarded unit on a second node. Only that copy is stopped: the service and what depends on it keep running, even
  if that stop fails. A unit that runs nowhere else is kept or stopped like one that a probe has found.
cluster:
  nodes: [a, b, c]
  defaults: {resource: {resource-stickiness: 100, x-drover-refuse-foreign-starts: false}}
  resources:
    - group: site
      members:
        - {primitive: db, agent: "systemd:db", operations: {monitor: 10s}}
        - {primitive: web, agent: "systemd:web", operations: {monitor: 10s}}
    - {primitive: power, agent: "stonith:fence_dummy", parameters: {pcmk_host_list: "a b c"}}
  constraints:
    - {locate: site, on: b, score: 50}
steps:
  - then:
      - {runs: site, on: b}
  - step: the copy is on a node that comes before the service's node
    when:
      - add-constraint: {locate: site, on: c, score: 100}
      - started-manually: {resource: db, on: a}
      - time-passes: 2s
    then:
      - happens: stop db on a
      - {runs: site, on: b}
      - never: [stop db on b, stop web, start db, start web]
      - {failures: db, on: a, count: 0}
  - step: two copies at once
    when:
      - started-manually: {resource: web, on: a}
      - started-manually: {resource: web, on: c}
      - time-passes: 2s
    then:
      - {runs: site, on: b}
      - never: [stop web on b, start web]
  - step: the copy does not stop
    when:
      - fails: {resource: db, operation: stop, on: a}
      - started-manually: {resource: db, on: a}
      - time-passes: 2s
    then:
      - happens: fence a
      - {runs: site, on: b}
      - never: [stop db on b, stop web]
  - step: the resource is disabled
    when:
      - comes-up: a
      - repaired: db
      - resource-options: {resource: web, values: {target-role: Stopped}}
    then:
      - stopped: web
  - when:
      - started-manually: {resource: web, on: a}
      - time-passes: 2s
    then:
      - happens: stop web on a
      - stopped: web
      - never: stop db
