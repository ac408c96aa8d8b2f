Feature: The validator fails over by its block height

  Background:
    Given the cluster in "cluster.yaml"
    And after every step, "Peer" was never active twice
    And after every step, "Peer" and "Ctz" were never on the same node

  Scenario: A lagging backup keeps following the chain, and takes over when it has caught up
    When check "height" returns "5000" on "pcmk1" and rises by 30 per minute
    And check "height" returns "4000" on "pcmk2" and rises by 300 per minute
    And 30 seconds pass
    And node "pcmk1" loses power
    And 1 minute passes
    Then "Peer" runs nowhere
    And "Ctz" was not stopped on "pcmk2"
    When 2 minutes pass
    Then "Peer" runs on "pcmk2"

  Scenario: A stalled peer restarts once, and then fails over
    When check "height" returns "0x1388" on "pcmk1"
    And check "height" returns "0x1388" on "pcmk2" and rises by 30 per minute
    And 90 seconds pass
    Then "peerservice" has failed 1 time on "pcmk1"
    And "Peer" runs on "pcmk1"
    When 90 seconds pass
    Then "Peer" runs on "pcmk2"
    And node "pcmk1" was not fenced

  Scenario: A halted chain moves nothing
    When check "height" returns "5000" on "pcmk1" and "pcmk2"
    And 10 minutes pass
    And check "height" returns "5001" on "pcmk1" and "pcmk2" and rises by 30 per minute
    And 1 minute passes
    Then nothing was done
