Feature: ${service} fails over from each of its nodes

  Background:
    Given the cluster in ${file}
    %if scores
    # In a real cluster, the agents set these promotion scores.
    %end
    %each scores
    And before the cluster starts, the start of ${resource} sets ${score} to "1000"
    %end
    %if promoted-once
    And after every step, ${promoted-once} was never promoted twice
    %end
    %if validator
    And after every step, ${validator} never signed twice
    %end
    %if fencing
    And after every step, ${single} was never active twice
    %end
    When 1 minute passes
    Then ${single} runs somewhere
    %if excluded
    And after every step, ${single} does not run on ${excluded}
    %end

  Scenario Outline: <node> is taken out of service
    When node <node> goes into standby
    Then ${single} runs somewhere
    And ${single} does not run on <node>

    %include each-node.feature

  Scenario Outline: <node> loses power, and returns
    When node <node> loses power
    Then ${single} runs somewhere
    And ${single} does not run on <node>
    When node <node> comes up
    Then ${single} was not stopped

    %include each-node.feature
  %each fenced-nodes

  Scenario: ${node} falls silent, and no device can turn it off
    When fencing devices ${devices} fail
    And node ${node} stops answering
    Then the cluster did nothing unsafe
  %end
  %if drbd

  Scenario: A disk that has missed writes is not promoted
    When attribute ${outdated} of node ${second} is set to "true"
    Then ${single} runs on ${first}
    When node ${first} loses power
    Then ${disk} is not promoted on ${second}
    And ${single} runs nowhere
  %end
