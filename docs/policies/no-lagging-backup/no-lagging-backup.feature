Feature: The signer does not fail over to a node whose block height lags

  Background:
    Given the cluster
      """
      nodes: [ash, elm, oak]
      defaults: {resource: {resource-stickiness: 100, migration-threshold: 1}}
      resources:
        - group: validator
          members:
            - {primitive: address, agent: "ocf:heartbeat:Dummy", operations: {monitor: 10s}}
            - primitive: signer
              agent: ocf:heartbeat:Dummy
              operations: {monitor: 10s}
              options: {x-max-lag: 10}
        - {primitive: pdu, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "ash,elm,oak"}}
      constraints:
        - {locate: validator, on: ash, score: 20}
        - {locate: validator, on: elm, score: 10}
      """
    And after every step, "signer" was never active twice

  Scenario: The node that has caught up is chosen
    When node "ash" reports "block-height" as "5000"
    And node "elm" reports "block-height" as "100"
    And node "oak" reports "block-height" as "4990"
    Then "signer" runs on "ash"
    When node "ash" loses power
    Then "signer" runs on "oak"

  Scenario: The last height of a fenced node still counts, also for a new leader
    When node "ash" reports "block-height" as "5000"
    And node "elm" reports "block-height" as "100"
    Then "signer" runs on "ash"
    When node "ash" loses power
    Then node "ash" was fenced
    And "signer" runs nowhere
    When 10 minutes pass
    And the leader changes
    And node "elm" reports "block-height" as "4989"
    Then "signer" runs nowhere
    When node "elm" reports "block-height" as "4990"
    Then "signer" runs on "elm"

  Scenario: A backup whose height has stopped is not used
    When node "elm" reports "block-height" as "5000"
    And 5 minutes pass
    And node "elm" reports "block-height" as "5000"
    And node "ash" reports "block-height" as "5000"
    And node "ash" loses power
    Then "signer" runs nowhere
    When node "elm" reports "block-height" as "5001"
    Then "signer" runs on "elm"

  Scenario: No lag is allowed behind a height that had stopped
    When node "ash" reports "block-height" as "100"
    And 5 minutes pass
    And node "elm" reports "block-height" as "99"
    And node "ash" loses power
    Then "signer" runs nowhere
    When node "elm" reports "block-height" as "100"
    Then "signer" runs on "elm"

  Scenario: The lag is allowed if both heights have stopped together
    When node "ash" reports "block-height" as "100"
    And node "elm" reports "block-height" as "99"
    And 5 minutes pass
    And node "ash" loses power
    Then "signer" runs on "elm"

  Scenario: Fencing that takes long does not make that height outdated
    When node "ash" reports "block-height" as "5000"
    And fencing device "pdu" fails
    And node "ash" loses power
    And 10 minutes pass
    And node "elm" reports "block-height" as "5100"
    And an operator confirms that node "ash" is off
    Then "signer" runs on "elm"

  Scenario: Without a height of the active node, an operator decides
    When node "elm" reports "block-height" as "5000"
    And node "ash" loses power
    Then "signer" runs nowhere
    When option "x-max-lag" of resource "signer" is set to ""
    Then "signer" runs on "elm"
