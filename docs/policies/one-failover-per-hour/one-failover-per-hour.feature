Feature: The signer fails over at most once per hour

  Background:
    Given the cluster
      """
      nodes: [ash, elm, oak]
      defaults: {resource: {resource-stickiness: 100, migration-threshold: 1, x-drover-retry-after: 0}}
      resources:
        - group: validator
          members:
            - {primitive: address, agent: "ocf:heartbeat:Dummy", operations: {monitor: 10s}}
            - primitive: signer
              agent: ocf:heartbeat:Dummy
              operations: {monitor: 10s}
              options: {x-failover-interval: 1h}
        - {primitive: pdu, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "ash,elm,oak"}}
      constraints:
        - {locate: validator, on: ash, score: 20}
        - {locate: validator, on: elm, score: 10}
      """
    And after every step, "signer" was never active twice

  Scenario Outline: The second failover waits for the hour to end
    When <first>
    Then "signer" runs on "elm"
    When 10 minutes pass
    And <second>
    Then "signer" runs nowhere
    When 48 minutes pass
    And the leader changes
    Then "signer" runs nowhere
    When 2 minutes pass
    Then "signer" runs on "oak"

    Examples:
      | first                                  | second                                 |
      | node "ash" loses power                 | node "elm" goes into standby           |
      | node "ash" goes into standby           | node "elm" loses power                 |
      | the monitor of "signer" fails on "ash" | the monitor of "signer" fails on "elm" |
      | the monitor of "address" fails on "ash" | node "elm" is shut down               |

  Scenario: The signer may return to its node at once
    When node "ash" goes into standby
    Then "signer" runs on "elm"
    When node "elm" goes into standby
    Then "signer" runs nowhere
    When node "elm" leaves standby
    Then "signer" runs on "elm"

  Scenario: A move for a better score is no failover
    When the constraint {locate: validator, on: oak, score: 1000} is added
    Then "signer" runs on "oak"
    When node "oak" loses power
    Then "signer" runs on "ash"
