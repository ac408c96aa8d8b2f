# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: service-leaves-and-stays-away
about: A group and its dependent leave the member without the clients' network. Their preference does not take them back, but an operator does.
cluster:
  nodes: [node1, node2]
  witnesses: []
  resources:
    - group: service
      members:
        - {primitive: address, agent: "ocf:heartbeat:IPaddr2", parameters: {ip: 192.0.2.10}}
        - {primitive: web, agent: "systemd:web"}
    - {primitive: exporter, agent: "systemd:exporter"}
    - {clone: caches, of: {primitive: cache, agent: "systemd:cache"}}
    - {primitive: power, agent: "stonith:fence_apc", parameters: {ip: 192.0.2.211, pcmk_host_list: node1 node2}}
  constraints:
    - {locate: service, on: node1, score: 500}
    - {colocate: exporter, with: service, score: INFINITY}
steps:
  - then: [{runs: service, on: node1}]
  - when: [{network: {loses-clients: node1}}]
    then:
      - {happens: start web on node2, within: 5s}
      - {runs: exporter, on: node2}
      - {because: service, says: the loss of the clients' network}
      - never: fence node1
      - never: stop cache
      - never: stop power
  - when: [{network: heals}, {time-passes: 1h}]
    then:
      - happens: nothing
      - {because: service, says: an earlier loss of the clients' network}
  - when: [{switchover: {resource: service, to: node1}}]
    then: [{runs: service, on: node1}]
  - when: [{time-passes: 1h}]
    then: [{happens: nothing}]
