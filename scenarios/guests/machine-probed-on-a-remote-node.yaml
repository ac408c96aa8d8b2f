# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: machine-probed-on-a-remote-node
about: >
  The cluster never starts the machine of a guest node on a remote node, but somebody else may have. So the machine is probed
  there before it starts. It is not probed inside itself.
cluster:
  options: {startup-fencing: false}
  nodes: {a: , far: {kind: remote}}
  resources:
    - {primitive: fencer, agent: "stonith:fence_xvm"}
    - {primitive: far, agent: "ocf:pacemaker:remote"}
    - {primitive: machine, agent: "ocf:heartbeat:VirtualDomain", options: {remote-node: vm}}
steps:
  - then:
      - in-order: [probe machine on far, start machine on a]
      - never: probe machine on vm
