Feature: The validator fails over, and never signs twice

  Background:
    Given the cluster in "cluster.yaml"
    And after every step, ${validator} never signed twice
    When 1 minute passes
    Then ${service} runs on ${first}

  %include switchover.feature

  %include failover.feature

  Scenario: No other machine signs while the chain is halted
    When the chain halts
    And node ${first} loses power
    Then ${validator} runs nowhere
    When the chain resumes
    And 10 minutes pass
    Then ${validator} was started
