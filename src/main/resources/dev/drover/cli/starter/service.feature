Feature: The service fails over, and never runs twice

  Background:
    Given the cluster in "cluster.yaml"
    And after every step, ${service} was never active twice
    Then ${service} runs on ${first}

  %include switchover.feature

  %include failover.feature

  Scenario: A service that crashes restarts in place
    When ${unit} dies
    And 1 minute passes
    Then ${unit} was started on ${first}
