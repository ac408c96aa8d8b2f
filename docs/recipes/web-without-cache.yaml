# yaml-language-server: $schema=../schema/scenario.schema.json
scenario: web-without-cache
about: A service starts after its cache, but also runs if the cache cannot start.
cluster:
  options: {fencing-enabled: false}
  nodes: [node1, node2]
  resources:
    - {primitive: cache, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
  constraints:
    - {order: [cache, web]}
steps:
  - step: the service starts after its cache
    then: [{in-order: [start cache, start web]}]
  - step: the cache cannot run any more, and the service continues without it
    when: [{resource-options: {resource: cache, values: {target-role: Stopped}}}]
    then: [{stopped: cache}, {never: stop web}]
  - step: the service can also start without the cache
    when: [{standby: node2}]
    then: [{runs: web, on: node1}]
  - step: the cache is available again, and the service restarts after it
    when: [{resource-options: {resource: cache, values: {target-role: }}}]
    then: [{in-order: [start cache, start web]}]
