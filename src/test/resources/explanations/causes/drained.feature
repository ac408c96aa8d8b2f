Feature: A rule drains a node
  Scenario: The address fails
    Given the cluster in "pair.yaml"
    When "address" dies
    And 30 seconds pass
    Then "address" runs on "node2"
