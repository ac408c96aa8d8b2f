Feature: The database fails over, and never has two primaries

  Background:
    Given the cluster in "cluster.yaml"
    And after every step, ${db} was never promoted twice
    # In a real cluster, the agent sets these promotion scores.
    When attribute ${promotion-score} of node ${first} is set to "1001"
    And attribute ${promotion-score} of node ${second} is set to "1000"
    Then ${db} is promoted on ${first}

  Scenario: The primary's machine is taken out of service
    When node ${first} goes into standby
    Then ${db} was demoted on ${first} before ${db} was promoted on ${second}
    And ${address} runs on ${second}

  Scenario: The primary's machine loses power
    When node ${first} loses power
    Then node ${first} was fenced before ${db} was promoted on ${second}
    And ${address} runs on ${second}

  %unless watchdogs
  Scenario: No standby is promoted while the primary cannot be turned off
    %include silent-machine.feature
    Then ${db} is not promoted on ${others}
  %end
  %if watchdogs
  Scenario: The watchdog fences a primary that nothing else can turn off
    %include silent-machine.feature
    Then node ${first} was fenced before ${db} was promoted on ${second}
  %end

  Scenario: A primary that crashes is recovered, because it may have commits that a standby lacks
    When the monitor of ${db} fails on ${first} once with code 9
    Then ${db} was promoted on ${first}
