options: {placement-strategy: utilization}
nodes:
  ash: {utilization: {memory: 32}}
  elm: {utilization: {memory: 32}}
  fir: {utilization: {memory: 32}}
defaults: {resource: {resource-stickiness: 200}}
resources:
  - {primitive: api, agent: "systemd:api", operations: {monitor: 10s}, utilization: {memory: 30}, options: {x-keep-reserve: true}}
  - {primitive: db, agent: "systemd:db", operations: {monitor: 10s}, utilization: {memory: 30}, options: {x-keep-reserve: true}}
  - {primitive: reports, agent: "systemd:reports", operations: {monitor: 10s}, utilization: {memory: 30}, options: {x-keep-reserve: true}}
  - {primitive: pdu, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "ash,elm,fir"}}
constraints:
  - {locate: api, on: ash, score: 20}
  - {locate: db, on: elm, score: 20}
