Feature: Services are down, sick or unknown, or the cluster waits

  # why web: web may still run: n1 has to be fenced first, because it does not answer, but 10 attempts with power have failed.
  Scenario: Fencing fails
    Given the cluster in "three.yaml"
    When 20 seconds pass
    And fencing device "power" fails
    And node "n1" loses power

  # why address: address may still run: n1 has to be fenced first, because it does not answer, but 10 attempts with power have failed.
  Scenario: Fencing fails, and a dependent waits
    Given the cluster in "three.yaml"
    When 20 seconds pass
    And fencing device "power" fails
    And node "n1" loses power

  # why web: web may still run: n1 has to be fenced first, because it does not answer, but 10 attempts with power have failed.
  Scenario: Fencing fails in a pair
    Given the cluster in "pair.yaml"
    When 20 seconds pass
    And fencing device "power" fails
    And node "n1" loses power

  # why web: web is in an unknown state: it may still run on n1, which is lost and is not fenced: the cluster is in maintenance (maintenance-mode=true).
  Scenario: A node is lost in maintenance
    Given the cluster in "three.yaml"
    When 20 seconds pass
    And the cluster enters maintenance mode
    And node "n1" loses power

  # why web: web is in an unknown state: it may still run on n1, which is lost and is not fenced: the cluster is in maintenance (maintenance-mode=true).
  Scenario: A member of a pair is lost in maintenance
    Given the cluster in "pair.yaml"
    When 20 seconds pass
    And the cluster enters maintenance mode
    And node "n1" loses power

  # why db-clone: db-clone is in an unknown state: n1 has to be fenced, because it does not answer, but is not fenced: the cluster is in maintenance (maintenance-mode=true).
  Scenario: The node of a primary is lost in maintenance
    Given the cluster in "three.yaml"
    When 20 seconds pass
    And node "n1" reports "master-db" as "10"
    And node "n2" reports "master-db" as "5"
    Then "db" is promoted on "n1"
    When the cluster enters maintenance mode
    And node "n1" loses power

  # why db-clone: db-clone may still be promoted: n1 has to be fenced first, because it does not answer, but 10 attempts with power have failed.
  Scenario: The node of a primary cannot be fenced
    Given the cluster in "three.yaml"
    When 20 seconds pass
    And node "n1" reports "master-db" as "10"
    And node "n2" reports "master-db" as "5"
    Then "db" is promoted on "n1"
    When fencing device "power" fails
    And node "n1" loses power

  # why web: web does not run: it stopped, after n1 was fenced at 0:00:26, because it did not answer, and the cluster does not manage it (is-managed=false).
  Scenario: The node of an unmanaged service is lost
    Given the cluster in "three.yaml"
    When 20 seconds pass
    And option "is-managed" of resource "web" is set to "false"
    And node "n1" loses power

  # why web: web runs on n2: n1 was lost and not fenced, because fencing is disabled (fencing-enabled=false).
  Scenario: A node is lost without fencing
    Given the cluster in "three.yaml"
    When 20 seconds pass
    And cluster option "fencing-enabled" is set to "false"
    And node "n1" loses power

  # why web: web is in an unknown state: n1 is lost, and a pair never fails over without fencing; Drover waits until n1 is back or confirmed off.
  Scenario: A member of a pair is lost without fencing
    Given the cluster in "pair.yaml"
    When 20 seconds pass
    And cluster option "fencing-enabled" is set to "false"
    And node "n1" loses power

  # why web: web does not run: the cluster has no quorum, because n2 and n3 are offline.
  Scenario: Two of three nodes are lost
    Given the cluster in "three.yaml"
    When 20 seconds pass
    And node "n2" loses power
    And node "n3" loses power

  # why web: web does not run: the cluster has no quorum, because n1 is offline.
  Scenario: A member of a pair boots alone
    Given the cluster in "pair.yaml"
    When 20 seconds pass
    And fencing device "power" fails
    And node "n1" loses power
    And node "n2" reboots

  # why web: web runs on n1, but the cluster waits: n2 is lost, and none of the `reach` addresses answers; Drover waits until n2 is back or confirmed off.
  Scenario: A member of a pair has no network
    Given the cluster in "pair.yaml"
    When 20 seconds pass
    And fencing device "power" fails
    And the network separates "n1" from "n2", and "n1" from the reach addresses

  # why web: web does not run: its start on n1, n2 and n3 failed (error occurred; start-failure-is-fatal=true).
  Scenario: Every start fails
    Given the cluster in "three.yaml"
    When 20 seconds pass
    And the start of "web" fails everywhere every time
    And "web" dies
    And 30 seconds pass

  # why address: address does not run: web, which must be on the same node, does not run: its start on n1, n2 and n3 failed (error occurred; start-failure-is-fatal=true).
  Scenario: Every start of a provider fails
    Given the cluster in "three.yaml"
    When 20 seconds pass
    And the start of "web" fails everywhere every time
    And "web" dies
    And 30 seconds pass

  # why web: web does not run: its start on n1 and n2 failed (timed out; start-failure-is-fatal=true).
  Scenario: Every start hangs
    Given the cluster in "pair.yaml"
    When 20 seconds pass
    And the start of "web" hangs on "n1" every time
    And the start of "web" hangs on "n2" every time
    And "web" dies
    And 10 minutes pass

  # why web: web does not run: its start on n1 failed (no such port).
  Scenario: The configuration is invalid
    Given the cluster in "three.yaml"
    When 20 seconds pass
    And the start of "web" fails on "n1" 20 times with code 6 and says "no such port"
    And "web" dies
    And 30 seconds pass

  # why web: web has failed on n1: its stop on n1 failed (error occurred), and it is blocked, because fencing is disabled (fencing-enabled=false).
  Scenario: A stop fails without fencing
    Given the cluster in "three.yaml"
    When 20 seconds pass
    And cluster option "fencing-enabled" is set to "false"
    And the stop of "web" fails on "n1" every time
    And node "n1" goes into standby

  # why web: web waits for the fencing of n1 before it moves to n2: n1 has to be fenced after a failed stop, but 10 attempts with power have failed.
  Scenario: A stop fails, and so does fencing
    Given the cluster in "three.yaml"
    When 20 seconds pass
    And fencing device "power" fails
    And the stop of "web" fails on "n1" every time
    And node "n1" goes into standby

  # why web: web does not run: n1 and n2 are in standby, and n3 is offline.
  Scenario: The last node goes into standby
    Given the cluster in "three.yaml"
    When 20 seconds pass
    And node "n2" goes into standby
    And node "n3" is shut down
    And node "n1" goes into standby

  # why web: web does not run: n1 was fenced at 0:00:26, because it did not answer, the constraint `not-n2` bans it from n2, and n3 is in standby.
  Scenario: The only allowed node is lost
    Given the cluster in "three.yaml"
    When 20 seconds pass
    And the constraint {id: not-n2, locate: web, on: n2, score: -INFINITY} is added
    And node "n3" goes into standby
    And node "n1" loses power

  # why address: address does not run: it needs web: n1 is in standby, the constraint `not-n2` bans it from n2, and the constraint `not-n3` bans it from n3.
  Scenario: The only allowed node goes into standby
    Given the cluster in "three.yaml"
    When 20 seconds pass
    And the constraint {id: not-n2, locate: web, on: n2, score: -INFINITY} is added
    And the constraint {id: not-n3, locate: web, on: n3, score: -INFINITY} is added
    And node "n1" goes into standby

  # why address: address does not run: web, which must be on the same node, does not run: it is disabled (target-role=Stopped).
  Scenario: A service is disabled
    Given the cluster in "three.yaml"
    When 20 seconds pass
    And option "target-role" of resource "web" is set to "Stopped"

  # why web: web does not run: stop-all-resources keeps it stopped.
  Scenario: All services are stopped
    Given the cluster in "three.yaml"
    When 20 seconds pass
    And cluster option "stop-all-resources" is set to "true"

  # why web: web does not run: n1 and n2 are unhealthy (#health-disk=red).
  Scenario: All nodes are unhealthy
    Given the cluster in "pair.yaml"
    When 20 seconds pass
    And cluster option "node-health-strategy" is set to "migrate-on-red"
    And node "n2" reports "#health-disk" as "red"
    And node "n1" reports "#health-disk" as "red"

  # why web: web runs on n1, although n1 is unhealthy (#health-disk=red): `allow-unhealthy-nodes` lets it stay.
  Scenario: An option keeps a service on an unhealthy node
    Given the cluster in "three.yaml"
    When 20 seconds pass
    And option "allow-unhealthy-nodes" of resource "web" is set to "true"
    And option "allow-unhealthy-nodes" of resource "address" is set to "true"
    And node "n1" reports "#health-disk" as "red"

  # why web: web runs on n1, although n1 is unhealthy (#health-disk=red): the cluster ignores the health of nodes (node-health-strategy=none).
  Scenario: No strategy moves a service from an unhealthy node
    Given the cluster in "pair.yaml"
    When 20 seconds pass
    And node "n1" reports "#health-disk" as "red"

  # why web: web runs on n2, but its check `up` failed on n2 at 0:01:38; Drover waits for the check's `startup` to end before it restarts it.
  Scenario: A check fails everywhere
    Given the cluster in "three.yaml"
    When 20 seconds pass
    And check "up" fails everywhere
    And 2 minutes pass

  # why web: web runs on n1: it is in maintenance, and Drover would not notice a failure.
  Scenario: A check fails in maintenance
    Given the cluster in "three.yaml"
    When 20 seconds pass
    And "web" enters maintenance mode
    And check "up" fails on "n1"
    And 1 minute passes

  # why web: web has failed on n1: its monitor on n1 failed (check `up` failed: no response), and the cluster does not manage it (is-managed=false).
  Scenario: A check of an unmanaged service fails
    Given the cluster in "three.yaml"
    When 20 seconds pass
    And option "is-managed" of resource "web" is set to "false"
    And check "up" fails on "n1"
    And 1 minute passes

  # why web: web does not run: it stopped, after its monitor on n1 failed (not running), and the cluster does not manage it (is-managed=false).
  Scenario: An unmanaged service dies
    Given the cluster in "three.yaml"
    When 20 seconds pass
    And option "is-managed" of resource "web" is set to "false"
    And "web" dies
    And 30 seconds pass

  # why db-clone: db-clone is not promoted: the cluster does not manage it (is-managed=false); it went down after its monitor on n1 failed (not running).
  Scenario: An unmanaged primary dies
    Given the cluster in "three.yaml"
    When 20 seconds pass
    And node "n1" reports "master-db" as "10"
    And node "n2" reports "master-db" as "5"
    Then "db" is promoted on "n1"
    When option "is-managed" of resource "db-clone" is set to "false"
    And "db" dies on "n1"
    And 30 seconds pass

  # why web: web runs on n1: it is in maintenance (maintenance-mode=true), and Drover would not notice a failure.
  Scenario: A service dies in maintenance
    Given the cluster in "three.yaml"
    When 20 seconds pass
    And the cluster enters maintenance mode
    And "web" dies
    And 30 seconds pass

  # why web: web runs on n1, but n1 has lost the clients' network, and no other node has kept it and is ready.
  Scenario: All nodes lose the clients' network
    Given the cluster in "pair.yaml"
    When 20 seconds pass
    And the clients' network fails on "n2"
    And the clients' network fails on "n1"
    And 1 minute passes

  # why db-clone: db-clone is not promoted: its agent has set no promotion score on n2 and n3 (`master-db`), and n1 was fenced at 0:00:29, because it did not answer.
  Scenario: The only primary is lost
    Given the cluster in "three.yaml"
    When 20 seconds pass
    And node "n1" reports "master-db" as "10"
    Then "db" is promoted on "n1"
    When node "n1" loses power

  # why db-clone: db does not run: it failed 2 times on n1 and n2, most recently because its promote on n1 and n2 failed (error occurred; migration-threshold=2).
  Scenario: Every promotion fails
    Given the cluster in "pair.yaml"
    When 20 seconds pass
    And the promote of "db" fails everywhere every time
    And node "n1" reports "master-db" as "10"
    And node "n2" reports "master-db" as "5"
    And 1 minute passes

  # why web: web does not run: the ticket `site` is not granted.
  Scenario: A ticket is revoked
    Given the cluster in "three.yaml"
    When 20 seconds pass
    And ticket "site" is granted
    And the constraint {id: needs-site, ticket: site, resource: web, loss-policy: stop} is added
    And ticket "site" is revoked

  # why web: web does not run: n1 was shut down, and it is reserved for n1 (shutdown-lock=true), which bans it from n2 and n3.
  Scenario: A node is shut down with a lock
    Given the cluster in "three.yaml"
    When 20 seconds pass
    And cluster option "shutdown-lock" is set to "true"
    And node "n1" is shut down

  # why web: web is in an unknown state: it was left running on n1, which has not returned.
  Scenario: A node is shut down in maintenance
    Given the cluster in "three.yaml"
    When 20 seconds pass
    And the cluster enters maintenance mode
    And node "n1" is shut down

  # why validator: validator does not run: its handover waits until node2 has a block made after 0:01:38 (newest: 0:01:30); it went down after node1 was fenced.
  Scenario: The backup of a validator receives no blocks
    Given the cluster in "validator.yaml"
    When 20 seconds pass
    And 1 minute passes
    And node "node2" receives no more blocks
    And node "node1" loses power
    And 5 minutes pass

  # why validator: validator runs on node1, but no node has had a new block since 0:01:31; Drover treats that as a halt, and does nothing.
  Scenario: The chain halts
    Given the cluster in "validator.yaml"
    When 20 seconds pass
    And 1 minute passes
    And the chain halts
    And 5 minutes pass

  # why validator: validator does not run: its handover waits until node2 has a block made after 0:01:38 (newest: 0:01:30); it went down after node1 was fenced.
  Scenario: The chain halts before a failover
    Given the cluster in "validator.yaml"
    When 20 seconds pass
    And 1 minute passes
    And the chain halts
    And node "node1" loses power
    And 5 minutes pass

  # why web: web is in an unknown state: n1 has to be fenced, because it does not answer, but 10 attempts with power have failed, and n2 and n3 are in standby.
  Scenario: Fencing fails, and no other node could take over
    Given the cluster in "three.yaml"
    When 20 seconds pass
    And node "n2" goes into standby
    And node "n3" goes into standby
    And fencing device "power" fails
    And node "n1" loses power

  # why web: web does not run: it ran on several nodes at once, and stays stopped until a cleanup (multiple-active=stop_only).
  Scenario: A second copy has stopped both
    Given the cluster in "three.yaml"
    When option "multiple-active" of resource "web" is set to "stop_only"
    And option "x-drover-refuse-foreign-starts" of resource "web" is set to "false"
    And 20 seconds pass
    And an operator starts "web" manually on "n2"
    And 1 minute passes

  # why db-clone: db-clone is in an unknown state: n1 has to be fenced, but 10 attempts with power have failed.
  Scenario: Fencing fails, and no other instance may be promoted
    Given the cluster in "three.yaml"
    When 20 seconds pass
    And node "n1" reports "master-db" as "10"
    Then "db" is promoted on "n1"
    When fencing device "power" fails
    And node "n1" loses power

  # why db-clone: db-clone is in an unknown state: n1 has to be fenced, but 10 attempts with power have failed; web must start first: it is disabled (target-role=Stopped).
  Scenario: Fencing fails, and what must start before the promotion is disabled
    Given the cluster in "three.yaml"
    When 20 seconds pass
    And node "n1" reports "master-db" as "10"
    And node "n2" reports "master-db" as "5"
    And the constraint {id: web-before-primary, order: [start web, promote db-clone]} is added
    Then "db" is promoted on "n1"
    When fencing device "power" fails
    And node "n1" loses power
    And option "target-role" of resource "web" is set to "Stopped"
