Feature: A standby that may lack the latest data

  Scenario: The primary is lost while the other node is in standby
    Given the cluster
      """
      nodes:
        n1: {}
        n2: {attributes: {standby: true, ineligible-db: true}}
      witnesses: [arbiter]
      resources:
        - clone: db-clone
          options: {promotable: true}
          of: {primitive: db, agent: "ocf:pacemaker:Stateful"}
        - {primitive: fencer, agent: "stonith:fence_xvm"}
      """
    When node "n1" reports "master-db" as "10"
    Then "db" is promoted on "n1"
    When node "n1" loses power
    Then "db" runs nowhere
