Feature: Moves one service at a time off a node that stays busy

  Background:
    Given the cluster in "cluster.yaml"
    And node "elm" reports "cpu-percent" as "35"
    And node "fir" reports "cpu-percent" as "5"
    When node "ash" reports "cpu-percent" as "88"
    And 2 minutes pass
    Then "api" runs on "ash"

  Scenario: A load that varies above the limit moves one service, and later the next
    When node "ash" reports "cpu-percent" as "99"
    And 2 minutes pass
    Then "api" runs on "fir"
    And "indexer" runs on "ash"
    When 25 minutes pass
    Then "indexer" runs on "fir"

  Scenario: A dip restarts the three minutes
    When node "ash" reports "cpu-percent" as "80"
    And the cluster has settled
    And node "ash" reports "cpu-percent" as "99"
    And 2 minutes pass
    Then "api" runs on "ash"

  Scenario: The move does not wait for the next regular decision
    When node "ash" reports "cpu-percent" as "80"
    And 20 seconds pass
    And node "ash" reports "cpu-percent" as "99"
    And 5 minutes pass
    Then "api" was stopped within 202 seconds
