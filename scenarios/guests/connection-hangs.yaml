# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: connection-hangs
about: >
  The connection to a guest node does not start, and the cluster gives up after 90 s, because the virtual machine's
  remote-connect-timeout is 90s. The virtual machine then stops, and starts on another node. The resource log moves as
  well, because a location constraint took effect in the meantime.
cluster:
  nodes: [a, b]
  resources:
    - {primitive: machine, agent: "ocf:heartbeat:VirtualDomain", options: {remote-node: vm, remote-connect-timeout: 90s}}
    - {primitive: log, agent: "ocf:pacemaker:Dummy", options: {resource-stickiness: 1}}
    - {primitive: fencer, agent: "stonith:fence_xvm"}
  constraints:
    - {locate: machine, on: a, score: 50}
    - {locate: log, on: a, score: 50}
    - id: later
      locate: log
      where: {all: [{attribute: "#uname", is: b}, {date: {after: 2026-01-01T00:01:20Z}}]}
      score: 100
remote-nodes: connections
steps:
  - when:
      - hangs: {resource: vm, operation: start, on: a}
    then:
      - in-order: [start machine on a, stop log on a, start log on b]
      - {because: start log on b, says: later}
      - in-order: [start machine on a, stop vm on a, stop machine on a, start machine on b, start vm on b]
      - {because: start machine on b, says: failed}
