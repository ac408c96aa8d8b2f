Feature: Rules know when a node joined, a service started, and its checks passed

  Scenario: A node returns after a shutdown
    Given the cluster
      """
      nodes: [a, b, c]
      options: {fencing-enabled: false}
      resources:
        - {primitive: web, agent: "systemd:web", options: {x-failback-delay: 4min60s}, operations: {monitor: 10s}}
      constraints: [{locate: web, on: a, score: 100}, {locate: web, on: b, score: 50}]
      """
    When 1 hour passes
    Then "web" runs on "a"
    When node "a" is shut down
    Then "web" runs on "b"
    When 1 hour passes
    And node "a" comes up
    And 4.5 minutes pass
    Then "web" runs on "b"
    When 1 minute passes
    Then "web" runs on "a"

  Scenario: A node returns after a partition
    Given the cluster
      """
      nodes: [a, b, c]
      options: {fencing-enabled: false}
      resources:
        - {primitive: web, agent: "systemd:web", options: {x-failback-delay: 4min60s}, operations: {monitor: 10s}}
      constraints: [{locate: web, on: a, score: 100}, {locate: web, on: b, score: 50}]
      """
    When 1 hour passes
    Then "web" runs on "a"
    When the network separates "a" from "b" and "c"
    Then "web" runs on "b"
    When 1 hour passes
    And the network heals
    And 4.5 minutes pass
    Then "web" runs on "b"
    When 1 minute passes
    Then "web" runs on "a"

  Scenario: A restart in place is a start
    Given the cluster
      """
      nodes: [a]
      options: {fencing-enabled: false}
      resources:
        - {primitive: web, agent: "systemd:web", options: {x-start-gap: 10min}, operations: {monitor: 10s}}
      """
    When 1 hour passes
    And the monitor of "web" fails on "a"
    And 1 minute passes
    Then "web" runs on "a"
    When the monitor of "web" fails on "a"
    And 8 minutes pass
    Then "web" runs nowhere
    When 2 minutes pass
    Then "web" runs on "a"

  Scenario: A pass does not outlast a restart
    Given the cluster
      """
      nodes: [a]
      options: {fencing-enabled: false}
      resources:
        - {primitive: web, agent: "systemd:web", options: {priority: 1}, operations: {monitor: 10s}, checks: {up: {tcp: "127.0.0.1:80", startup: 1h}}}
        - {primitive: proxy, agent: "systemd:proxy", options: {x-needs-checks-of: web}}
      """
    Then "proxy" runs on "a"
    When check "up" fails on "a"
    And the monitor of "web" fails on "a"
    And 5 minutes pass
    Then "web" runs on "a"
    And "proxy" runs nowhere
    When check "up" passes on "a"
    And 1 minute passes
    Then "proxy" runs on "a"

  Scenario: Versions are compared by their numbers
    Given the cluster
      """
      nodes: {a: {attributes: {version: 2.9.1}}, b: {attributes: {version: 2.10.0}}}
      options: {fencing-enabled: false}
      resources:
        - {primitive: web, agent: "systemd:web", options: {x-min-version: 2.10}, operations: {monitor: 10s}}
      """
    Then "web" runs on "b"
