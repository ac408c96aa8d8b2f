# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: probed-while-it-migrates
about: >
  A service is added while the machine of a guest node migrates live. The guest keeps running and may have the service, so the
  service is probed there before it starts on a member.
cluster:
  nodes: [a, b]
  resources:
    - {primitive: fencer, agent: "stonith:fence_dummy"}
    - {primitive: machine, agent: "ocf:heartbeat:VirtualDomain", options: {remote-node: vm, allow-migrate: true}}
  constraints:
    - {locate: machine, on: a, score: 10}
steps:
  - then:
      - {runs: machine, on: a}
  - when:
      - standby: a
      - add-resource: {primitive: web, agent: "ocf:pacemaker:Dummy"}
      - add-constraint: {locate: web, on: b, score: 100}
    then:
      - happens: migrate machine on b
      - in-order: [probe web on vm, start web on b]
