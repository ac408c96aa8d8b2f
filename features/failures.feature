Feature: A failed resource is restarted, and moved if it keeps failing

  Scenario Outline: A monitor fails with on-fail=<on-fail>
    Given the cluster
      """
      options: {fencing-enabled: false}
      nodes: [a, b]
      resources:
        - primitive: web
          agent: ocf:pacemaker:Dummy
          operations:
            - {operation: monitor, interval: 10s, on-fail: <on-fail>}
      """
    Then "web" runs on "a"
    When the monitor of "web" fails on "a"
    Then "web" has failed 1 time on "a"
    And "web" <outcome>

    Examples:
      | on-fail | outcome                                             |
      | restart | was stopped on "a" before "web" was started there   |
      | stop    | runs nowhere                                        |
      | block   | was not stopped                                     |
      | ignore  | was not stopped                                     |
      | standby | was stopped on "a" before "web" was started on "b"  |

  Scenario: A citizen that cannot start leaves the validator alone
    Given the cluster in "scenarios/validator-pair/cluster.yaml"
    When the start of "ctzservice" fails on "pcmk2" every time
    And node "pcmk2" loses power
    And node "pcmk2" comes up
    Then "Peer" was not stopped
    And "Peer" runs on "pcmk1"

  Scenario: A resource that reaches its migration threshold moves, and does not fail back
    Given the cluster in "scenarios/validator-pair/cluster.yaml"
    When the monitor of "peerservice" fails on "pcmk1"
    Then "peerservice" was stopped on "pcmk1" before "peerservice" was started there
    And "VIP1" was not stopped
    When the monitor of "peerservice" fails on "pcmk1"
    Then "Peer" runs on "pcmk1"
    When the monitor of "peerservice" fails on "pcmk1"
    Then "Peer" runs on "pcmk2"
    And "VIP1" was stopped on "pcmk1" before "VIP1" was started on "pcmk2"
    And "ctzservice" was stopped on "pcmk2" before "VIP1" was started there
    When failures of "peerservice" are cleaned up
    Then "Peer" runs on "pcmk2"
    And "peerservice" was not stopped

  Scenario: A failed stop leads to fencing
    Given the cluster in "scenarios/validator-pair/cluster.yaml"
    When the stop of "peerservice" fails on "pcmk1" every time
    And the monitor of "peerservice" fails on "pcmk1"
    Then node "pcmk1" was fenced before "peerservice" was started on "pcmk2"
    And "Peer" was never active twice

  Scenario: The next monitor detects a dead service
    Given the cluster in "scenarios/validator-pair/cluster.yaml"
    When "peerservice" dies
    Then "peerservice" runs nowhere
    And nothing was done
    When 60 seconds pass
    Then "peerservice" runs on "pcmk1"
    And "peerservice" has failed 1 time on "pcmk1"
