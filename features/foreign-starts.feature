Feature: Nothing but the cluster starts the validator

  Background:
    Given the cluster in "scenarios/validator-pair/cluster.yaml"

  Scenario: systemd refuses a start on the backup
    When nothing happens
    Then "Peer" runs on "pcmk1"
    When an operator starts "peerservice" manually on "pcmk2"
    And 2 seconds pass
    Then nothing was done
    And "Peer" runs on "pcmk1"

  Scenario: Without its guard, only the second validator is stopped
    When option "x-drover-refuse-foreign-starts" of resource "peerservice" is set to "false"
    Then "Peer" runs on "pcmk1"
    When an operator starts "peerservice" manually on "pcmk2"
    And 2 seconds pass
    Then "Peer" runs on "pcmk1"
    And "peerservice" was not stopped on "pcmk1"
    And "Ctz" was not stopped
