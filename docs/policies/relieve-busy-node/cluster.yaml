nodes: [ash, elm, fir]
defaults: {resource: {resource-stickiness: 200}}
resources:
  - {primitive: api, agent: "systemd:api", operations: {monitor: 10s}, options: {x-movable: true}}
  - {primitive: indexer, agent: "systemd:indexer", operations: {monitor: 10s}, options: {x-movable: true}}
  - {primitive: pdu, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "ash,elm,fir"}}
constraints:
  - {locate: api, on: ash, score: 20}
  - {locate: indexer, on: ash, score: 20}
