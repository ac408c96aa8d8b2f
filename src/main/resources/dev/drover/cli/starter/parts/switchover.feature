Scenario: An operator switches over
  When ${service} is switched over to ${second}
  Then ${service} runs on ${second}
