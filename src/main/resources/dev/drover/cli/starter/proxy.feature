Feature: The address stays with a working proxy

  Background:
    Given the cluster in "cluster.yaml"
    Then ${proxies} runs on ${own-nodes}
    And ${address} runs on ${first}

  %include switchover.feature

  %if fencing
  %include failover.feature
  %end
  %unless fencing
  Scenario: The active machine loses power, and returns as the backup
    When node ${first} loses power
    Then ${address} runs on ${second}
    When node ${first} comes up
    Then ${address} runs on ${second}
  %end

  Scenario: The address leaves a proxy that cannot restart
    When the start of ${unit} fails on ${first} every time
    And the monitor of ${unit} fails on ${first}
    Then ${address} was started
    And ${address} does not run on ${first}
