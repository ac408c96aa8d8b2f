Feature: Failover never runs the validator twice

  Two machines run one validator. The active one runs Peer, the other the citizen Ctz. Whatever fails, Peer never
  runs twice, and it recovers automatically as long as one machine is known to be safe.

  Background:
    Given the cluster in "scenarios/validator-pair/cluster.yaml"

  Scenario: Each group runs on its own machine
    Then "Peer" runs on "pcmk1"
    And "Ctz" runs on "pcmk2"
    And "VIP1" was started on "pcmk1" before "peerservice" was started there

  Scenario: The active machine loses power
    When node "pcmk1" loses power
    Then "Peer" runs on "pcmk2"
    And node "pcmk1" was fenced before "VIP1" was started on "pcmk2"
    And "ctzservice" was stopped on "pcmk2" before "VIP1" was started there
    And "VIP1" was started on "pcmk2" before "peerservice" was started there
    And "Ctz" runs nowhere
    And "Peer" was never active twice

  Scenario: The active machine stops answering but keeps running
    When node "pcmk1" stops answering
    Then node "pcmk1" was fenced before "peerservice" was started on "pcmk2"
    And "Peer" was never active twice
    And the reason for "pcmk1" contains "no longer part of the cluster"

  Scenario: The peer does not fail back to a repaired machine
    When node "pcmk1" loses power
    Then "Peer" runs on "pcmk2"
    When node "pcmk1" comes up
    Then "Peer" runs on "pcmk2"
    And "peerservice" was not stopped
    And "Ctz" runs on "pcmk1"

  Scenario: Failover waits until fencing succeeds
    When fencing device "fence-pcmk1" fails
    And node "pcmk1" loses power
    Then "Peer" runs nowhere
    And node "pcmk1" is unclean
    And "VIP1" was not started on "pcmk2"
    When fencing device "fence-pcmk1" is repaired
    Then node "pcmk1" was fenced before "VIP1" was started on "pcmk2"
    And "Peer" runs on "pcmk2"

  Scenario: The citizen follows the chain for as long as fencing fails
    When fencing device "fence-pcmk1" fails
    And node "pcmk1" loses power
    And 10 minutes pass
    Then "Ctz" runs on "pcmk2"
    And "ctzservice" was not stopped
    When fencing device "fence-pcmk1" is repaired
    And 1 minute passes
    Then node "pcmk1" was fenced before "ctzservice" was stopped on "pcmk2"
    And "ctzservice" was stopped on "pcmk2" before "VIP1" was started there

  Scenario: An operator confirms that a machine is off
    When fencing device "fence-pcmk1" fails
    And node "pcmk1" loses power
    Then "Peer" runs nowhere
    When an operator confirms that node "pcmk1" is off
    Then "Peer" runs on "pcmk2"

  Scenario: The active machine wins a network partition
    When "pcmk1" and "pcmk2" lose contact
    Then node "pcmk2" was fenced
    And node "pcmk1" was not fenced
    And "Peer" runs on "pcmk1"
    And "peerservice" was not stopped
    And "Peer" was never active twice

  Scenario Outline: The loss of the <which> machine leaves the peer running
    When node "<node>" loses power
    Then "Peer" runs on "<survivor>"
    And node "<node>" was fenced
    And "Peer" and "Ctz" were never on the same node

    Examples:
      | which  | node  | survivor |
      | active | pcmk1 | pcmk2    |
      | backup | pcmk2 | pcmk1    |
