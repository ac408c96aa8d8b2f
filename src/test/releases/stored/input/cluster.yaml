# Each service has a different score on each node, and no stickiness. It therefore moves as soon as the override or the rule
# that places it is lost.
cluster: stored
options: {symmetric-cluster: false}
nodes: [a, b, c]
resources:
  - {primitive: power, agent: "stonith:fence_files", parameters: {pcmk_host_list: "a,b,c"}}
  # Overrides place these.
  - {primitive: banned, agent: "ocf:test:service", operations: {monitor: 1s}}
  - {primitive: moved, agent: "ocf:test:service", operations: {monitor: 1s}}
  - {primitive: by-attribute, agent: "ocf:test:service", operations: {monitor: 1s}}
  # An added score keeps this off its best node.
  - {primitive: web, agent: "ocf:test:service", operations: {monitor: 1s}}
  # An edited rule ignores the best node of this one.
  - {primitive: queue, agent: "ocf:test:service", operations: {monitor: 1s}}
  # No constraint allows a node for this one, so it runs only without the rule for symmetric-cluster.
  - {primitive: helper, agent: "ocf:test:service", operations: {monitor: 1s}}
  # An added order lets the report wait for the archive, which never starts.
  - {primitive: report, agent: "ocf:test:service", operations: {monitor: 1s}}
  - {primitive: archive, agent: "ocf:test:service", options: {target-role: Stopped}}
constraints:
  - {locate: power, on: a, score: 100}
  - {locate: banned, on: a, score: 300}
  - {locate: banned, on: b, score: 200}
  - {locate: banned, on: c, score: 100}
  - {locate: moved, on: a, score: 300}
  - {locate: moved, on: c, score: 100}
  - {locate: by-attribute, on: a, score: 100}
  - {locate: by-attribute, where: {attribute: tier, is: fast}, score: 300}
  - {locate: web, on: a, score: 100}
  - {locate: web, on: b, score: 300}
  - {locate: web, on: c, score: 200}
  - {locate: queue, on: a, score: 300, id: ignored}
  - {locate: queue, on: b, score: 200}
  - {locate: queue, on: c, score: 100}
  - {locate: helper, on: a, score: -INFINITY}
  - {locate: helper, on: b, score: -INFINITY}
  - {locate: report, on: a, score: 100}
