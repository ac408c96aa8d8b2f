Feature: Resources prefer nodes whose attribute NAME is true

  Background:
    Given the cluster
      """
      options: {fencing-enabled: false}
      nodes:
        node1:
        node2: {attributes: {NAME: true}}
      resources:
        - {primitive: web, agent: "ocf:pacemaker:Dummy", options: {x-NAME: true}}
      """

  Scenario: The service starts on the preferred node
    Then "web" runs on "node2"

  Scenario: The service also runs elsewhere
    When node "node2" goes into standby
    Then "web" runs on "node1"
