nodes: [ash, elm, fir]
resources:
  - {primitive: api, agent: "systemd:api", operations: {monitor: 10s}, options: {x-quarantine: true}}
  - {primitive: pdu, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "ash,elm,fir"}}
constraints:
  - {locate: api, on: ash, score: 20}
