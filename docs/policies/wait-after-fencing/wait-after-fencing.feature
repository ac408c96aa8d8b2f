Feature: The signer starts two minutes after fencing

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
              options: {x-wait-after-fencing: 2min}
        - {primitive: pdu, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "ash,elm,oak"}}
      constraints:
        - {locate: validator, on: ash, score: 20}
        - {locate: validator, on: elm, score: 10}
      """
    And after every step, "signer" was never active twice

  Scenario: The active node loses power
    When node "ash" loses power
    And 5 minutes pass
    Then "signer" was started on "elm" at least 2 minutes after node "ash" was fenced
    And "signer" was started within 123 seconds after node "ash" was fenced
    And "address" was started within 5 seconds after node "ash" was fenced

  Scenario: A failed start interrupts the transition that fences
    When the start of "address" fails on "elm"
    And node "ash" loses power
    And 5 minutes pass
    Then "signer" was started on "oak" at least 2 minutes after node "ash" was fenced

  Scenario: The leader changes during the wait
    When node "ash" loses power
    And 50 seconds pass
    And the leader changes
    And 5 minutes pass
    Then "signer" was started on "elm" at least 2 minutes after node "ash" was fenced
    And "signer" was started within 123 seconds after node "ash" was fenced

  Scenario: An operator confirms that the node is off
    When fencing device "pdu" fails
    And node "ash" loses power
    Then "signer" runs nowhere
    When an operator confirms that node "ash" is off
    And 5 minutes pass
    Then "signer" was started after at least 2 minutes
    And "signer" runs on "elm"

  Scenario: The node reboots, but no fencing succeeds
    When fencing device "pdu" fails
    And node "ash" loses power
    And node "ash" comes up
    Then "signer" runs nowhere
    And node "ash" was not fenced
    And a fault of "pdu" went unnoticed
    When 2 minutes pass
    Then "signer" runs on "ash"

  Scenario: A node that returns after a shutdown causes no wait
    When node "oak" is shut down
    Then "signer" runs on "ash"
    When node "oak" comes up
    Then "signer" runs on "ash"
    When node "ash" goes into standby
    Then "signer" runs on "elm"

  Scenario: A cleanup does not end the wait
    When node "ash" loses power
    Then "signer" runs nowhere
    When all failures are cleaned up
    Then "signer" runs nowhere

  Scenario: A running signer is not disturbed when another node is fenced
    When node "oak" loses power
    And 5 minutes pass
    Then node "oak" was fenced
    And "signer" was not stopped

  Scenario: A move without fencing does not wait
    When node "ash" goes into standby
    Then "signer" runs on "elm"
