Feature: A mail server whose pair has no fencing

  Background:
    Given the cluster
      """
      options: {fencing-enabled: false}
      defaults: {resource: {resource-stickiness: 100, migration-threshold: 2}}
      nodes: [mx1, mx2]
      witnesses: []
      resources:
        - group: mail
          members:
            - {primitive: disk, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
            - {primitive: postfix, agent: "systemd:postfix", operations: {monitor: 10s}}
      """

  Scenario: A probe fails
    Given before the cluster starts, the probe of "disk" fails on "mx2"

  Scenario: The last member fails twice
    When "postfix" dies
    And 1 minute passes
    And "postfix" dies
    And 1 minute passes

  Scenario: An operator moves it
    When "mail" is switched over to "mx2"
    And the cluster has settled
    And node "mx1" goes into standby
    And the cluster has settled
    And node "mx1" leaves standby

  Scenario: The link breaks
    When the link between "mx1" and "mx2" breaks
