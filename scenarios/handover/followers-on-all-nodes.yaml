# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: followers-on-all-nodes
about: A signer beside a cloned follower takes the first node that has the block.
cluster:
  nodes: [node1, node2, node3]
  resources:
    - {primitive: signer, agent: "systemd:signer", options: {x-drover-handover-margin: 5s}}
    - clone: followers
      of:
        primitive: follower
        agent: systemd:follower
        checks: {block: {http: "http://127.0.0.1:26657/status", block-time: cometbft, interval: 2s}}
    - {primitive: power, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "node1 node2 node3"}}
  constraints:
    - {colocate: signer, with: followers, score: INFINITY}
    - {order: [start followers, start signer]}
always:
  - never-signed-twice: signer
steps:
  - step: the signer starts
    when:
      - time-passes: 20s
    then:
      - {runs: signer, on: node1}
  - step: the next node lags
    when:
      - lags: {node: node2}
      - loses-power: node1
      - time-passes: 30s
    then:
      - {happens: start signer on node3, at-least: 5s, within: 11s, after: fence node1}
      - {runs: followers, on: [node2, node3]}
