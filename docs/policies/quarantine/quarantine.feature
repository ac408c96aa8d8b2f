Feature: Keeps services off a node that is fenced again and again

  Background:
    Given the cluster in "cluster.yaml"
    When node "fir" loses power
    And 3 minutes pass
    Then "api" runs on "ash"
    When node "fir" comes up
    Then "api" runs on "ash"
    When node "fir" loses power
    And 3 minutes pass
    Then "api" runs on "ash"
    When node "fir" comes up
    Then "api" runs on "ash"

  Scenario: The third fencing closes a node, although it ran nothing
    When node "fir" loses power
    And 3 minutes pass
    Then "api" runs on "ash"
    When node "fir" comes up
    Then "api" runs on "ash"
    When the constraint {id: to-fir, locate: api, on: fir, score: 900} is added
    Then "api" runs on "ash"
    When 120 minutes pass
    Then "api" runs on "fir"

  Scenario: Fencings that are further apart do not
    When 60 minutes pass
    Then "api" runs on "ash"
    When node "fir" loses power
    And 3 minutes pass
    Then "api" runs on "ash"
    When node "fir" comes up
    Then "api" runs on "ash"
    When the constraint {id: to-fir, locate: api, on: fir, score: 900} is added
    Then "api" runs on "fir"
