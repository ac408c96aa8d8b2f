# Without a majority, each half still fences the other one.
options: {no-quorum-policy: ignore}
witnesses: [oak, yew]
nodes: [ash, elm]
resources:
  - {primitive: web, agent: "systemd:web", options: {priority: 1}}
  - {primitive: pdu-ash, agent: "stonith:fence_apc", parameters: {pcmk_host_list: ash}}
  - {primitive: pdu-elm, agent: "stonith:fence_apc", parameters: {pcmk_host_list: elm}}
