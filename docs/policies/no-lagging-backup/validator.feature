Feature: The validator fails over by its block height

  Background:
    Given the cluster in "cluster.yaml"
    And after every step, "Peer" was never active twice
    And after every step, "peerservice" never signed twice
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

  Scenario: A peer that advances too slowly gives way to the backup
    When check "height" returns "5000" on "pcmk1" and rises by 6 per minute
    And check "height" returns "5000" on "pcmk2" and rises by 30 per minute
    And 4 minutes pass
    Then nothing was done
    When 3 minutes pass
    Then "Peer" runs on "pcmk2"
    When 15 minutes pass
    Then "Peer" was not stopped
    And "Ctz" was not stopped

  Scenario: A peer does not give way to a backup whose high value stands still
    When check "height" returns "5000" on "pcmk1" and rises by 30 per minute
    And check "height" returns "90000" on "pcmk2"
    And 5 minutes pass
    Then "Peer" was not stopped

  Scenario: A halted chain moves nothing
    When the chain halts
    And check "height" returns "5000" on "pcmk1" and "pcmk2"
    And 10 minutes pass
    And the chain resumes
    And check "height" returns "5001" on "pcmk1" and "pcmk2" and rises by 30 per minute
    And 1 minute passes
    Then nothing was done

  Scenario: A chain that halts while the citizen is one block ahead moves nothing
    When check "height" returns "5000" on "pcmk1"
    And check "height" returns "5001" on "pcmk2"
    And 30 minutes pass
    Then nothing was done

  Scenario: A late block on the backup does not end a halt
    When check "height" returns "5000" on "pcmk1" and "pcmk2"
    And 5 minutes pass
    And check "height" returns "5002" on "pcmk2"
    And 10 minutes pass
    Then nothing was done

  Scenario: A chain that halts while the backup is down leaves the peer alone
    When check "height" returns "5000" on "pcmk1"
    And node "pcmk2" loses power
    And 30 minutes pass
    Then "Peer" was not stopped
    And "Peer" runs on "pcmk1"

  Scenario: The backup takes over only after a halt has ended
    When the chain halts
    And check "height" returns "5001" on "pcmk1"
    And check "height" returns "5000" on "pcmk2"
    And 10 minutes pass
    And node "pcmk1" loses power
    And 2 minutes pass
    Then "Peer" runs nowhere
    And "Ctz" was not stopped on "pcmk2"
    When the chain resumes
    And check "height" returns "5002" on "pcmk2" and rises by 30 per minute
    And 20 seconds pass
    Then "Peer" runs on "pcmk2"

  Scenario: A peer that is far behind the backup fails over, although neither height rises
    When check "height" returns "4000" on "pcmk1"
    And check "height" returns "5000" on "pcmk2"
    And 5 minutes pass
    Then "Peer" runs on "pcmk2"

  Scenario: A peer that has lost its database fails over
    When check "height" returns "5000" on "pcmk1" and "pcmk2" and rises by 30 per minute
    And 1 minute passes
    And check "height" returns "0x0" on "pcmk1"
    And 5 minutes pass
    Then "Peer" runs on "pcmk2"

  Scenario: A peer that has lost its database keeps trying while the backup lags
    When check "height" returns "5000" on "pcmk1" and rises by 30 per minute
    And check "height" returns "1000" on "pcmk2" and rises by 30 per minute
    And 1 minute passes
    And check "height" returns "0x0" on "pcmk1"
    And 6 minutes pass
    Then "Peer" runs on "pcmk1"
    When check "height" returns "5200" on "pcmk2" and rises by 30 per minute
    And 3 minutes pass
    Then "Peer" runs on "pcmk2"

  Scenario: A backup that has lost its database does not take over
    When check "height" returns "5000" on "pcmk1" and "pcmk2" and rises by 30 per minute
    And 1 minute passes
    And check "height" returns "0x0" on "pcmk2"
    And 15 seconds pass
    And node "pcmk1" loses power
    Then "Peer" runs nowhere

  Scenario: A citizen that keeps crashing leaves the peer alone
    When check "height" returns "5000" on "pcmk1" and "pcmk2" and rises by 30 per minute
    And 1 minute passes
    And "ctzservice" dies on "pcmk2"
    And 20 seconds pass
    And "ctzservice" dies on "pcmk2"
    And 20 seconds pass
    Then "Peer" was not stopped
    And "Peer" runs on "pcmk1"

  Scenario: A peer that has lost its database fails over although the citizen has crashed
    When check "height" returns "5000" on "pcmk1" and "pcmk2" and rises by 30 per minute
    And 1 minute passes
    And "ctzservice" dies on "pcmk2"
    And 20 seconds pass
    And "ctzservice" dies on "pcmk2"
    And check "height" returns "0x0" on "pcmk1"
    And 3 minutes pass
    Then "Peer" runs on "pcmk2"

  Scenario: A chain that halts while the citizen has crashed leaves the peer alone
    When check "height" returns "5000" on "pcmk1"
    And check "height" returns "5001" on "pcmk2"
    And 1 minute passes
    And "ctzservice" dies on "pcmk2"
    And 20 seconds pass
    And "ctzservice" dies on "pcmk2"
    And 15 minutes pass
    Then "Peer" was not stopped

  Scenario: A chain that is reset on both machines moves nothing
    When check "height" returns "5000" on "pcmk1" and "pcmk2" and rises by 30 per minute
    And 1 minute passes
    And check "height" returns "0x0" on "pcmk1" and "pcmk2"
    And 10 minutes pass
    Then nothing was done

  Scenario: A chain that is reset while the backup is down leaves the peer alone
    When check "height" returns "5000" on "pcmk1" and "pcmk2" and rises by 30 per minute
    And 1 minute passes
    And node "pcmk2" loses power
    And check "height" returns "0x0" on "pcmk1"
    And 10 minutes pass
    Then "Peer" was not stopped

  Scenario: The citizen stays while the lost machine cannot be fenced
    When check "height" returns "7200" on "pcmk1" and "pcmk2" and rises by 30 per minute
    And 2 minutes pass
    And fencing device "fence-pcmk1" fails
    And node "pcmk1" loses power
    And 10 minutes pass
    Then "Ctz" was not stopped on "pcmk2"
    And "Ctz" runs on "pcmk2"
