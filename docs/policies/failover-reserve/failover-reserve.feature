Feature: Starts a service only if enough memory remains for the loss of a node

  Background:
    Given the cluster in "cluster.yaml"

  Scenario: Only a failover may use the reserve
    Then "reports" runs nowhere
    When node "ash" loses power
    Then "api" runs on "fir"

  Scenario: A service that was disabled must be admitted again
    When option "target-role" of resource "api" is set to "Stopped"
    Then "reports" was started
    When option "target-role" of resource "api" is set to "Started"
    Then "api" runs nowhere
