nodes: [n1, n2, n3]
resources:
  - {primitive: web, agent: "systemd:nginx"}
  - {primitive: pdu, agent: "stonith:fence_xvm"}
constraints:
  - {locate: web, on: n1, score: 50}
