Feature: A failure with on-fail=fence inside a guest node

  Scenario: The machine of the guest node restarts
    Given the cluster
      """
      nodes: [a, b]
      resources:
        - {primitive: machine, agent: "ocf:heartbeat:VirtualDomain", options: {remote-node: vm}}
        - primitive: db
          agent: ocf:pacemaker:Dummy
          operations: [{operation: monitor, interval: 10s, on-fail: fence}]
        - {primitive: fencer, agent: "stonith:fence_xvm"}
      constraints:
        - {locate: db, on: vm, score: 100}
        - {locate: machine, on: a, score: 100}
      """
    When 20 seconds pass
    And "db" dies
    And 1 minute passes
    Then "db" runs on "vm"
