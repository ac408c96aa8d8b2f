# A primitive outside of any group, and a promotable clone without notifications or constraints. The shipped examples have
# neither, and their other orders hide some edits of the rules.
nodes: [a, b]
resources:
  - {primitive: web, agent: "systemd:web", operations: {monitor: 10s}}
  - {clone: db-clone, options: {promotable: true}, of: {primitive: db, agent: "ocf:test:db"}}
  - {primitive: power, agent: "stonith:fence_ipmilan", parameters: {pcmk_host_list: a b}}
