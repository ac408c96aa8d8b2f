# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: turned-on-for-a-running-signer
about: The only signer that runs when the handover is turned on keeps running, and has signed last.
cluster: cluster.yaml
steps:
  - step: the peer starts without a handover
    when:
      - resource-options: {resource: peer, values: {x-drover-handover-margin: }}
      - chain: halts
    then:
      - {runs: Peer, on: node1}
  - step: the handover is turned on
    when:
      - resource-options: {resource: peer, values: {x-drover-handover-margin: 5s}}
    then:
      - never: stop peer
      - never: stop citizen
  - step: a restart needs no block
    when:
      - dies: peer
      - time-passes: 20s
    then:
      - happens: start peer on node1
