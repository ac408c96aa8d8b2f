# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: blocked-inside-without-a-ticket
about: A machine stays underneath a blocked service, unless a missing ticket needs its stop.
cluster:
  nodes: [a, b]
  resources:
    - {primitive: fencer, agent: "stonith:fence_dummy"}
    - {primitive: disk, agent: "ocf:pacemaker:Dummy"}
    - {primitive: machine, agent: "ocf:heartbeat:VirtualDomain", options: {remote-node: vm}}
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: {interval: 10s, on-fail: block}}}
    - {primitive: mail, agent: "ocf:pacemaker:Dummy"}
  constraints:
    - {locate: machine, on: a, score: 50}
    - {locate: disk, on: b, score: 50}
    - {locate: disk, on: vm, score: -INFINITY}
    - {locate: mail, on: b, score: 50}
    - {locate: web, on: vm, score: 50}
    - {order: [disk, machine]}
    - {ticket: storage, resource: disk}
    - {ticket: post, resource: mail}
  tickets: {storage: granted, post: granted}
steps:
  - then:
      - {runs: web, on: vm}
  - when:
      - fails: {resource: web, operation: monitor, on: vm}
    then:
      - {resource: web, is: blocked}
  - step: an unrelated ticket changes nothing
    when:
      - ticket: {name: post, is: revoked}
      - standby: a
    then:
      - stopped: mail
      - never: stop machine
  - step: the machine's disk loses its ticket
    when:
      - ticket: {name: storage, is: revoked}
    then:
      - in-order: [stop machine, stop disk]
