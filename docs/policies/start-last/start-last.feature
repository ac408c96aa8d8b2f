Feature: The signer signs only while the rest of its node is neither starting nor stopping

  Background:
    Given the cluster
      """
      nodes: [ash, elm]
      defaults: {resource: {resource-stickiness: 100}}
      resources:
        - {primitive: signer, agent: "ocf:heartbeat:Dummy", options: {x-start-last: true}}
        - group: chain
          members:
            - {primitive: volume, agent: "ocf:heartbeat:Dummy"}
            - {primitive: relay, agent: "ocf:heartbeat:Dummy", operations: {monitor: 10s}}
        - {primitive: pdu, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "ash,elm"}}
      constraints:
        - {locate: signer, on: ash, score: 20}
        - {locate: chain, on: ash, score: 20}
      """
    And after every step, "signer" was never active twice

  Scenario: After a failover, the signer starts last
    When node "ash" loses power
    Then in this order: fence ash, start relay on elm, start signer on elm

  Scenario: In a planned move, it also stops first
    When node "ash" goes into standby
    Then in this order: stop signer on ash, stop relay on ash, start relay on elm, start signer on elm

  Scenario: A service that cannot start does not keep the signer down
    When the start of "relay" fails everywhere every time
    And node "ash" loses power
    Then "relay" runs nowhere
    And "signer" runs on "elm"

  Scenario: The signer does not restart with another service
    When "relay" dies
    And 1 minute passes
    Then "relay" was started on "ash"
    And "signer" was not stopped

  Scenario: A configured order takes precedence
    When the constraint {order: [signer, chain]} is added
    And node "ash" goes into standby
    Then in this order: stop relay on ash, stop signer on ash, start signer on elm, start relay on elm
