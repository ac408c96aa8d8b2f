nodes: {ash: {attributes: {room: east}}, elm: {attributes: {room: east}}, oak: {attributes: {room: west}}}
tickets: {north: granted}
resources:
  - group: shop
    members:
      - {primitive: disk, agent: "systemd:disk", operations: {monitor: 10s}}
      - {primitive: web, agent: "systemd:web", operations: {monitor: 10s}, checks: {up: {http: "http://127.0.0.1/"}}}
  - {primitive: mail, agent: "systemd:mail", options: {x-drover-refuse-foreign-starts: false}, operations: {monitor: {interval: 10s, enabled: false}}}
  - {primitive: pdu, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "ash,elm,oak", pcmk_delay_max: 30s}}
constraints:
  - {locate: shop, on: ash, score: 100}
  - {locate: shop, on: oak, score: 50}
  - {locate: mail, on: elm, score: 100}
  - {ticket: north, resource: mail}
