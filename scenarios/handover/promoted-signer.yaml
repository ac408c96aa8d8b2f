# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: promoted-signer
about: In a promotable clone, the instances start at once, and the promotion waits.
cluster:
  nodes: [node1, node2]
  resources:
    - clone: signers
      options: {promotable: true, x-drover-handover-margin: 5s}
      of:
        primitive: signer
        agent: systemd:signer
        roles: {promote: identity set staked, demote: identity set unstaked, query: identity role}
        checks: {block: {http: "http://127.0.0.1:26657/status", block-time: cometbft, interval: 2s, advances-within: 30s}}
    - {primitive: power, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "node1 node2"}}
always:
  - never-signed-twice: signer
steps:
  - step: an instance is promoted
    when:
      - time-passes: 20s
    then:
      - {runs: signer, on: node1, role: Promoted}
  - step: its machine fails
    when:
      - loses-power: node1
      - time-passes: 30s
    then:
      - {happens: promote signer on node2, at-least: 5s, within: 11s, after: fence node1}
  - step: the machine returns
    when:
      - comes-up: node1
      - time-passes: 20s
    then:
      - {runs: signer, on: node2, role: Promoted}
  - step: on a halted chain, the role returns to the instance that has crashed
    when:
      - chain: halts
      - time-passes: 5s
      - fails: {resource: signer, operation: monitor, on: node2, code: 7}
      - time-passes: 2min
    then:
      - never: promote signer on node1
      - {happens: promote signer on node2, within: 70s, after: stop signer}
