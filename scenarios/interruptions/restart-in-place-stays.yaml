# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: restart-in-place-stays
about: >
  A server is held on its node by its stickiness. The leader changes while it is stopped for a restart. It starts there again, and
  not on the node that it would prefer otherwise.
cluster:
  options: {fencing-enabled: false}
  defaults: {resource: {resource-stickiness: 100}}
  nodes: [a, b]
  resources:
    - {primitive: server, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
  constraints:
    - {locate: server, on: a, score: 50}
steps:
  - when:
      - standby: a
    then:
      - {runs: server, on: b}
  - when:
      - unstandby: a
    then:
      - {runs: server, on: b}
  - when:
      - {fails: {resource: server, operation: monitor, on: b, code: 7}}
      - {during: {action: stop server on b, event: {leader: changes}}}
    then:
      - {runs: server, on: b}
      - {never: start server on a}
