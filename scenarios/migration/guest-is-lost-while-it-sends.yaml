# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: guest-is-lost-while-it-sends
about: >
  A guest node is lost during a live migration to another guest node, whose machine must stop before its own. It is fenced,
  whether the resource has left or not.
cluster:
  nodes: [a, b]
  resources:
    - {primitive: fencer, agent: "stonith:fence_xvm"}
    - {primitive: vm1, agent: "ocf:heartbeat:VirtualDomain", options: {remote-node: g1}, operations: {monitor: 20s}}
    - {primitive: vm2, agent: "ocf:heartbeat:VirtualDomain", options: {remote-node: g2}, operations: {monitor: 20s}}
    - {primitive: app, agent: "ocf:pacemaker:Dummy", options: {allow-migrate: true}, operations: {monitor: 10s}}
    - {primitive: web, agent: "ocf:pacemaker:Dummy"}
  constraints:
    - {order: [start vm1, start vm2]}
    - {locate: vm1, on: a, score: 10}
    - {locate: vm2, on: b, score: 10}
    - {locate: app, on: g1, score: 50}
    - {locate: app, on: g2, score: 10}
    - {locate: web, on: g1, score: 50}
always:
  - never-active-twice: app
steps:
  - then:
      - {runs: app, on: g1}
  - when:
      - during: {action: migrate app on g2, event: {loses-power: g1}}
      - standby: g1
    then:
      - in-order: [stop vm2 on b, stop vm1 on a]
  - when:
      - comes-up: g1
      - cleaned-up: [vm1, g1]
      - unstandby: g1
    then:
      - {runs: app, on: g1}
  - step: the stop of web runs beside the first half of the migration
    when:
      - during: {action: stop web on g1, event: {loses-power: g1}}
      - standby: g1
    then:
      - in-order: [stop vm2 on b, stop vm1 on a]
