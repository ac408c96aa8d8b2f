Feature: Maintenance does not trigger recovery or fencing

  Background:
    Given the cluster in "scenarios/validator-pair/cluster.yaml"

  Scenario: Resources move before their machine shuts down
    When node "pcmk1" is shut down
    Then "Peer" runs on "pcmk2"
    And "VIP1" was stopped on "pcmk1" before "VIP1" was started on "pcmk2"
    And node "pcmk1" is offline
    And node "pcmk1" was not fenced

  Scenario: A machine in standby runs nothing, and takes over stopped resources afterwards
    When attribute "standby" of node "pcmk1" is set to "true"
    Then "Peer" runs on "pcmk2"
    And "Ctz" runs nowhere
    And node "pcmk1" is in standby
    When attribute "standby" of node "pcmk1" is set to ""
    Then "Ctz" runs on "pcmk1"
    And "peerservice" was not stopped

  Scenario: The cluster does not act in maintenance mode
    When cluster option "maintenance-mode" is set to "true"
    Then "peerservice" was not stopped
    When "peerservice" dies
    And 300 seconds pass
    Then "peerservice" was not started
    When cluster option "maintenance-mode" is set to ""
    Then "peerservice" runs on "pcmk1"

  Scenario Outline: <resource> stays <state> while its target role is <role>
    When option "target-role" of resource "<resource>" is set to "<role>"
    Then "<service>" was stopped on "<node>"
    And "<service>" runs nowhere
    When option "target-role" of resource "<resource>" is set to ""
    Then "<service>" runs on "<node>"

    Examples:
      | state   | resource | role    | service     | node  |
      | stopped | Peer     | Stopped | peerservice | pcmk1 |
      | stopped | Ctz      | Stopped | ctzservice  | pcmk2 |

  Scenario: Resources stop when quorum is lost, and start when it is regained
    When quorum is lost
    Then "Peer" runs nowhere
    And "Ctz" runs nowhere
    And node "pcmk2" was not fenced
    When quorum is regained
    Then "Peer" runs on "pcmk1"
    And "Peer" was never active twice
