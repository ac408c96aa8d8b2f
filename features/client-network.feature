Feature: A service follows its clients

  The machines have a second network, so they stay in contact when one loses the network of its clients.

  Background:
    Given the cluster in "scenarios/haproxy/cluster.yaml"

  Scenario: The clients' cable of the active machine is pulled
    Then "address" runs on "node1"
    When the clients' network fails on "node1"
    Then "address" runs on "node2"
    When the clients' network returns on "node1"
    Then "address" runs on "node2"

  Scenario: The switch fails, and returns port by port
    When the clients' network fails on "node1" and "node2"
    Then "address" runs on "node1"
    When the clients' network returns on "node2"
    Then "address" runs on "node1"
