Feature: A split pair
  Scenario: The service keeps running
    Given the cluster in "pair.yaml"
    When "node1" and "node2" lose contact
    Then "address" runs on "node1"
