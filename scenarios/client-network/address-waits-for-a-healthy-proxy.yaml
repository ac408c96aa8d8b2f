# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: address-waits-for-a-healthy-proxy
about: An address leaves the member without the clients' network only for a proxy whose checks pass.
cluster:
  nodes: [node1, node2]
  witnesses: []
  resources:
    - clone: proxies
      of:
        primitive: proxy
        agent: systemd:proxy
        checks: {up: {http: "http://127.0.0.1:8404/up", interval: 1s, startup: 10min}}
    - {primitive: address, agent: "ocf:heartbeat:IPaddr2", parameters: {ip: 192.0.2.10}}
    - {primitive: power, agent: "stonith:fence_apc", parameters: {ip: 192.0.2.211, pcmk_host_list: node1 node2}}
  constraints:
    - {colocate: address, with: proxies, score: INFINITY}
    - {locate: address, on: node1, score: 500}
steps:
  - when: [{check: {name: up, on: node2, fails: true}}, {time-passes: 10s}]
    then: [{runs: address, on: node1}]
  - when: [{network: {loses-clients: node1}}, {time-passes: 1min}]
    then: [{never: stop address}]
  - when: [{check: {name: up, on: node2}}, {time-passes: 10s}]
    then: [{runs: address, on: node2}, {never: stop proxy}]
