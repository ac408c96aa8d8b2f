Feature: A connection pool drops its connections when the database gets a new primary

  Background:
    Given the cluster
      """
      nodes: [ash, elm, oak]
      defaults: {resource: {resource-stickiness: 100}}
      resources:
        - clone: db-clone
          options: {promotable: true}
          of: {primitive: db, agent: "ocf:heartbeat:Stateful"}
        - {primitive: pool, agent: "ocf:heartbeat:Dummy", options: {x-restart-after-promotion: db-clone}}
        - {primitive: pdu, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "ash,elm,oak"}}
      constraints:
        - {locate: pool, on: oak, score: 50}
      """
    When node "ash" reports "master-db" as "1000"
    And node "elm" reports "master-db" as "10"
    Then "db" is promoted on "ash"

  Scenario: The primary is lost
    When node "ash" loses power
    Then in this order: stop pool on oak, promote db on elm, start pool on oak

  Scenario: The pool serves reads while there is no primary
    When node "elm" no longer reports "master-db"
    And node "ash" loses power
    Then "db" is unpromoted on "elm" and "oak"
    And "pool" was not stopped
    When node "elm" reports "master-db" as "10"
    Then in this order: stop pool on oak, promote db on elm, start pool on oak

  Scenario: A replica that restarts does not disturb the pool
    When node "elm" goes into standby
    Then "db" was stopped on "elm"
    And "pool" was not stopped
    When node "elm" leaves standby
    Then "db" was started on "elm"
    And "pool" was not stopped
