# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: follower-avoids-the-address
about: The address of a signer that waits does not displace the follower.
cluster:
  nodes: [node1, node2]
  resources:
    - {primitive: signer, agent: "systemd:signer", options: {x-drover-handover-margin: 5s}}
    - {primitive: address, agent: "ocf:heartbeat:IPaddr2", parameters: {ip: 192.0.2.11}}
    - primitive: follower
      agent: systemd:follower
      checks: {block: {http: "http://127.0.0.1:26657/status", block-time: cometbft, interval: 2s}}
    - {primitive: power, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "node1 node2"}}
  constraints:
    - {colocate: address, with: signer, score: INFINITY}
    - {colocate: follower, with: address, score: -INFINITY, influence: false}
always:
  - never-signed-twice: signer
  - never-together: [address, follower]
steps:
  - step: the signer starts
    when:
      - time-passes: 20s
    then:
      - {runs: signer, on: node1}
      - {runs: follower, on: node2}
  - step: it moves
    when:
      - standby: node1
      - time-passes: 20s
    then:
      - {happens: stop follower, at-least: 5s, after: stop signer}
      - {runs: signer, on: node2}
