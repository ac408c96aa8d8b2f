# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: other-service-avoids-the-signer
about: A service that must make room for the signer runs until the wait is over.
cluster:
  nodes: [node1, node2]
  resources:
    - clone: followers
      of:
        primitive: follower
        agent: systemd:follower
        checks: {block: {http: "http://127.0.0.1:26657/status", block-time: cometbft, interval: 2s}}
    - group: validator
      options: {priority: 10}
      members:
        - {primitive: address, agent: "ocf:heartbeat:IPaddr2", parameters: {ip: 192.0.2.11}}
        - {primitive: signer, agent: "systemd:signer", options: {x-drover-handover-margin: 5s}}
    - {primitive: backup, agent: "systemd:backup"}
    - {primitive: power, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "node1 node2"}}
  constraints:
    - {colocate: backup, with: validator, score: -INFINITY}
always:
  - never-signed-twice: signer
  - never-together: [validator, backup]
steps:
  - step: the signer starts
    when:
      - time-passes: 20s
    then:
      - {runs: signer, on: node1}
      - {runs: backup, on: node2}
  - step: it moves
    when:
      - standby: node1
      - time-passes: 20s
    then:
      - {happens: stop backup, at-least: 5s, after: stop signer}
      - {runs: validator, on: node2}
