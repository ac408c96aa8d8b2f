Feature: A validator that swaps identities is not promoted while it lags

  Scenario: The backup keeps running, and is promoted when it has caught up
    Given the cluster
      """
      nodes: [pcmk1, pcmk2]
      resources:
        - clone: validators
          options: {promotable: true}
          of:
            primitive: validator
            agent: systemd:validator
            options: {x-max-lag: 10}
            roles: {promote: identity on, demote: identity off, query: identity role}
        - {primitive: pdu, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "pcmk1,pcmk2"}}
      """
    Then "validator" is promoted on "pcmk1"
    When node "pcmk1" reports "block-height" as "5000"
    And node "pcmk2" reports "block-height" as "100"
    And node "pcmk1" loses power
    Then "validator" is unpromoted on "pcmk2"
    When node "pcmk2" reports "block-height" as "4995"
    Then "validator" is promoted on "pcmk2"
