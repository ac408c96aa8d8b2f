# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: priority-delay-beside-worker-nodes
about: >
  A pair with two worker nodes loses the member that runs the important service. Most nodes are online, but the worker nodes
  have no vote, so the fencing waits. The survivor of a pair sets the attribute that this scenario reports.
cluster:
  options: {priority-fencing-delay: 15s}
  nodes: [a, b, w1, w2]
  resources:
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}, options: {priority: 10}}
    - {primitive: fencer, agent: "stonith:fence_xvm"}
  constraints:
    - {locate: web, on: b, score: 10}
steps:
  - then:
      - {runs: web, on: b}
  - when:
      - reports: {node: b, name: "#vote-needed", value: "true"}
      - loses-power: b
    then:
      - happens: fence b
      - {rules-about: b, mention: priority-fencing-delay}
