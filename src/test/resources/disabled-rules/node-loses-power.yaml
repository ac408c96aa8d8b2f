scenario: node-loses-power
about: The node of a service and of an instance loses power
cluster:
  nodes: [a, b, c]
  resources:
    - {primitive: web, agent: "systemd:web", operations: {monitor: 10s}}
    - {clone: caches, of: {primitive: cache, agent: "systemd:cache", operations: {monitor: 10s}}}
    - {primitive: pdu, agent: "stonith:fence_apc", parameters: {ip: 192.0.2.1, pcmk_host_list: "a b c"}}
  constraints:
    - {locate: web, on: a, score: 100}
steps:
  - step: everything starts
  - step: a loses power
    when: [{loses-power: a}, {time-passes: 2min}]
