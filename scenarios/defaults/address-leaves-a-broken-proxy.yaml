# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: address-leaves-a-broken-proxy
about: An instance that keeps dying gives up its node, because the address that must run with it can then move. Later it is tried again.
cluster:
  nodes: [a, b]
  witnesses: [w]
  resources:
    - {clone: proxies, of: {primitive: proxy, agent: "systemd:haproxy"}}
    - {primitive: address, agent: "ocf:heartbeat:IPaddr2", parameters: {ip: 192.0.2.10}}
    - {primitive: power, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "a,b"}}
  constraints:
    - {colocate: address, with: proxies, score: INFINITY}
steps:
  - then:
      - {runs: address, on: a}
  - when:
      - dies: {resource: proxy, on: a}
      - time-passes: 20s
      - dies: {resource: proxy, on: a}
      - time-passes: 20s
      - dies: {resource: proxy, on: a}
      - time-passes: 20s
    then:
      - {runs: address, on: b}
  - when:
      - time-passes: 1min
    then:
      - {runs: proxy, on: [a, b]}
      - {runs: address, on: b}
