Feature: The steps of release 0.2.0 that its own features did not use

  Background:
    Given the cluster
      """
      nodes: [a, b, c]
      resources:
        - {primitive: web, agent: "systemd:nginx", operations: {monitor: 10s}}
        - {primitive: fencer, agent: "stonith:fence_ipmilan"}
      constraints:
        - {locate: web, on: a, score: 50}
      """

  Scenario: Services
    Then "web" was watched on "a"
    When somebody starts "web" by hand on "b"
    Then the expectation {runs: web, on: [a, b]} holds
    When "web" dies without notice on "b"
    Then "web" runs on "a"

  Scenario: Partitions
    When fence device "fencer" hangs
    And the network splits into "a" and "b" against "c"
    Then node "c" is unclean in the eyes of "a"
    When the network splits into "a" against "b" against "c"
    Then node "a" has no quorum
