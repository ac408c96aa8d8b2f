nodes: [ash, elm]
witnesses: [oak]
defaults: {resource: {resource-stickiness: 100}}
resources:
  - {primitive: web, agent: "systemd:web"}
  - {clone: caches, of: {primitive: cache, agent: "systemd:cache"}}
  - {primitive: power, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "ash,elm"}}
constraints:
  - {locate: web, on: ash, score: 50}
