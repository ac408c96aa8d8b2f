# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: no-member-connects
about: >
  The connection to a remote node fails to start on every member. No resource may be active there, but the node may hang,
  so it is fenced. A later attempt that fails does not fence it again.
cluster:
  options: {startup-fencing: false}
  nodes: {a: , b: , far: {kind: remote}}
  resources:
    - {primitive: fencer, agent: "stonith:fence_xvm"}
    - {primitive: far, agent: "ocf:pacemaker:remote", options: {target-role: Stopped}}
remote-nodes: connections
steps:
  - when:
      - fails: {resource: far, operation: start, times: always}
      - resource-options: {resource: far, values: {target-role: Started}}
    then:
      - happens: fence far
      - {because: fence far, says: the connection is unrecoverable}
  - when:
      - cleaned-up: far
    then:
      - stopped: far
      - never: fence far
