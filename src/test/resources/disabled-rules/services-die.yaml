scenario: services-die
about: Services die, each with another response
cluster:
  nodes: [a, b, c]
  resources:
    - group: site
      members:
        - {primitive: address, agent: "systemd:address", operations: {monitor: 10s}}
        - {primitive: web, agent: "systemd:web", operations: {monitor: 10s}}
    - {primitive: blocked, agent: "systemd:blocked", operations: {monitor: {interval: 10s, on-fail: block}}}
    - {primitive: stopped, agent: "systemd:stopped", operations: {monitor: {interval: 10s, on-fail: stop}}}
    - {primitive: ignored, agent: "systemd:ignored", operations: {monitor: {interval: 10s, on-fail: ignore}}}
    - {primitive: drains, agent: "systemd:drains", operations: {monitor: {interval: 10s, on-fail: standby}}}
    - {primitive: pdu, agent: "stonith:fence_apc", parameters: {ip: 192.0.2.1, pcmk_host_list: "a b c"}}
steps:
  - step: everything starts
  - step: four services die
    when: [{dies: address}, {dies: blocked}, {dies: stopped}, {dies: ignored}, {time-passes: 30s}]
  - step: a failure empties its node
    when: [{dies: drains}, {time-passes: 30s}]
