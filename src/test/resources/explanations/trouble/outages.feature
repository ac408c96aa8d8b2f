Feature: Services are down, sick or unknown, or the cluster waits

  # why web: ?
  Scenario: Fencing fails
    Given the cluster in "three.yaml"
    When 20 seconds pass
    And fencing device "power" fails
    And node "n1" loses power

  # why address: ?
  Scenario: Fencing fails, and a dependent waits
    Given the cluster in "three.yaml"
    When 20 seconds pass
    And fencing device "power" fails
    And node "n1" loses power

  # why web: ?
  Scenario: Fencing fails in a pair
    Given the cluster in "pair.yaml"
    When 20 seconds pass
    And fencing device "power" fails
    And node "n1" loses power

  # why web: ?
  Scenario: A node is lost in maintenance
    Given the cluster in "three.yaml"
    When 20 seconds pass
    And the cluster enters maintenance mode
    And node "n1" loses power

  # why web: ?
  Scenario: A member of a pair is lost in maintenance
    Given the cluster in "pair.yaml"
    When 20 seconds pass
    And the cluster enters maintenance mode
    And node "n1" loses power

  # why db-clone: ?
  Scenario: The node of a primary is lost in maintenance
    Given the cluster in "three.yaml"
    When 20 seconds pass
    And node "n1" reports "master-db" as "10"
    And node "n2" reports "master-db" as "5"
    Then "db" is promoted on "n1"
    When the cluster enters maintenance mode
    And node "n1" loses power

  # why db-clone: ?
  Scenario: The node of a primary cannot be fenced
    Given the cluster in "three.yaml"
    When 20 seconds pass
    And node "n1" reports "master-db" as "10"
    And node "n2" reports "master-db" as "5"
    Then "db" is promoted on "n1"
    When fencing device "power" fails
    And node "n1" loses power

  # why web: ?
  Scenario: The node of an unmanaged service is lost
    Given the cluster in "three.yaml"
    When 20 seconds pass
    And option "is-managed" of resource "web" is set to "false"
    And node "n1" loses power

  # why web: ?
  Scenario: A node is lost without fencing
    Given the cluster in "three.yaml"
    When 20 seconds pass
    And cluster option "fencing-enabled" is set to "false"
    And node "n1" loses power

  # why web: ?
  Scenario: A member of a pair is lost without fencing
    Given the cluster in "pair.yaml"
    When 20 seconds pass
    And cluster option "fencing-enabled" is set to "false"
    And node "n1" loses power

  # why web: ?
  Scenario: Two of three nodes are lost
    Given the cluster in "three.yaml"
    When 20 seconds pass
    And node "n2" loses power
    And node "n3" loses power

  # why web: ?
  Scenario: A member of a pair boots alone
    Given the cluster in "pair.yaml"
    When 20 seconds pass
    And fencing device "power" fails
    And node "n1" loses power
    And node "n2" reboots

  # why web: ?
  Scenario: A member of a pair has no network
    Given the cluster in "pair.yaml"
    When 20 seconds pass
    And fencing device "power" fails
    And the network separates "n1" from "n2", and "n1" from the reach addresses

  # why web: ?
  Scenario: Every start fails
    Given the cluster in "three.yaml"
    When 20 seconds pass
    And the start of "web" fails everywhere every time
    And "web" dies
    And 30 seconds pass

  # why address: ?
  Scenario: Every start of a provider fails
    Given the cluster in "three.yaml"
    When 20 seconds pass
    And the start of "web" fails everywhere every time
    And "web" dies
    And 30 seconds pass

  # why web: ?
  Scenario: Every start hangs
    Given the cluster in "pair.yaml"
    When 20 seconds pass
    And the start of "web" hangs on "n1" every time
    And the start of "web" hangs on "n2" every time
    And "web" dies
    And 10 minutes pass

  # why web: ?
  Scenario: The configuration is invalid
    Given the cluster in "three.yaml"
    When 20 seconds pass
    And the start of "web" fails on "n1" 20 times with code 6 and says "no such port"
    And "web" dies
    And 30 seconds pass

  # why web: ?
  Scenario: A stop fails without fencing
    Given the cluster in "three.yaml"
    When 20 seconds pass
    And cluster option "fencing-enabled" is set to "false"
    And the stop of "web" fails on "n1" every time
    And node "n1" goes into standby

  # why web: ?
  Scenario: A stop fails, and so does fencing
    Given the cluster in "three.yaml"
    When 20 seconds pass
    And fencing device "power" fails
    And the stop of "web" fails on "n1" every time
    And node "n1" goes into standby

  # why web: ?
  Scenario: The last node goes into standby
    Given the cluster in "three.yaml"
    When 20 seconds pass
    And node "n2" goes into standby
    And node "n3" is shut down
    And node "n1" goes into standby

  # why web: ?
  Scenario: The only allowed node is lost
    Given the cluster in "three.yaml"
    When 20 seconds pass
    And the constraint {id: not-n2, locate: web, on: n2, score: -INFINITY} is added
    And node "n3" goes into standby
    And node "n1" loses power

  # why address: ?
  Scenario: The only allowed node goes into standby
    Given the cluster in "three.yaml"
    When 20 seconds pass
    And the constraint {id: not-n2, locate: web, on: n2, score: -INFINITY} is added
    And the constraint {id: not-n3, locate: web, on: n3, score: -INFINITY} is added
    And node "n1" goes into standby

  # why address: ?
  Scenario: A service is disabled
    Given the cluster in "three.yaml"
    When 20 seconds pass
    And option "target-role" of resource "web" is set to "Stopped"

  # why web: ?
  Scenario: All services are stopped
    Given the cluster in "three.yaml"
    When 20 seconds pass
    And cluster option "stop-all-resources" is set to "true"

  # why web: ?
  Scenario: All nodes are unhealthy
    Given the cluster in "pair.yaml"
    When 20 seconds pass
    And cluster option "node-health-strategy" is set to "migrate-on-red"
    And node "n2" reports "#health-disk" as "red"
    And node "n1" reports "#health-disk" as "red"

  # why web: ?
  Scenario: An option keeps a service on an unhealthy node
    Given the cluster in "three.yaml"
    When 20 seconds pass
    And option "allow-unhealthy-nodes" of resource "web" is set to "true"
    And option "allow-unhealthy-nodes" of resource "address" is set to "true"
    And node "n1" reports "#health-disk" as "red"

  # why web: ?
  Scenario: No strategy moves a service from an unhealthy node
    Given the cluster in "pair.yaml"
    When 20 seconds pass
    And node "n1" reports "#health-disk" as "red"

  # why web: ?
  Scenario: A check fails everywhere
    Given the cluster in "three.yaml"
    When 20 seconds pass
    And check "up" fails everywhere
    And 2 minutes pass

  # why web: ?
  Scenario: A check fails in maintenance
    Given the cluster in "three.yaml"
    When 20 seconds pass
    And "web" enters maintenance mode
    And check "up" fails on "n1"
    And 1 minute passes

  # why web: ?
  Scenario: A check of an unmanaged service fails
    Given the cluster in "three.yaml"
    When 20 seconds pass
    And option "is-managed" of resource "web" is set to "false"
    And check "up" fails on "n1"
    And 1 minute passes

  # why web: ?
  Scenario: An unmanaged service dies
    Given the cluster in "three.yaml"
    When 20 seconds pass
    And option "is-managed" of resource "web" is set to "false"
    And "web" dies
    And 30 seconds pass

  # why db-clone: ?
  Scenario: An unmanaged primary dies
    Given the cluster in "three.yaml"
    When 20 seconds pass
    And node "n1" reports "master-db" as "10"
    And node "n2" reports "master-db" as "5"
    Then "db" is promoted on "n1"
    When option "is-managed" of resource "db-clone" is set to "false"
    And "db" dies on "n1"
    And 30 seconds pass

  # why web: ?
  Scenario: A service dies in maintenance
    Given the cluster in "three.yaml"
    When 20 seconds pass
    And the cluster enters maintenance mode
    And "web" dies
    And 30 seconds pass

  # why web: ?
  Scenario: All nodes lose the clients' network
    Given the cluster in "pair.yaml"
    When 20 seconds pass
    And the clients' network fails on "n2"
    And the clients' network fails on "n1"
    And 1 minute passes

  # why db-clone: ?
  Scenario: The only primary is lost
    Given the cluster in "three.yaml"
    When 20 seconds pass
    And node "n1" reports "master-db" as "10"
    Then "db" is promoted on "n1"
    When node "n1" loses power

  # why db-clone: ?
  Scenario: Every promotion fails
    Given the cluster in "pair.yaml"
    When 20 seconds pass
    And the promote of "db" fails everywhere every time
    And node "n1" reports "master-db" as "10"
    And node "n2" reports "master-db" as "5"
    And 1 minute passes

  # why web: ?
  Scenario: A ticket is revoked
    Given the cluster in "three.yaml"
    When 20 seconds pass
    And ticket "site" is granted
    And the constraint {id: needs-site, ticket: site, resource: web, loss-policy: stop} is added
    And ticket "site" is revoked

  # why web: ?
  Scenario: A node is shut down with a lock
    Given the cluster in "three.yaml"
    When 20 seconds pass
    And cluster option "shutdown-lock" is set to "true"
    And node "n1" is shut down

  # why web: ?
  Scenario: A node is shut down in maintenance
    Given the cluster in "three.yaml"
    When 20 seconds pass
    And the cluster enters maintenance mode
    And node "n1" is shut down

  # why validator: ?
  Scenario: The backup of a validator receives no blocks
    Given the cluster in "validator.yaml"
    When 20 seconds pass
    And 1 minute passes
    And node "node2" receives no more blocks
    And node "node1" loses power
    And 5 minutes pass

  # why validator: ?
  Scenario: The chain halts
    Given the cluster in "validator.yaml"
    When 20 seconds pass
    And 1 minute passes
    And the chain halts
    And 5 minutes pass

  # why validator: ?
  Scenario: The chain halts before a failover
    Given the cluster in "validator.yaml"
    When 20 seconds pass
    And 1 minute passes
    And the chain halts
    And node "node1" loses power
    And 5 minutes pass
