# ScenarioWarningsTest runs this file. All steps must pass. A line below "warning:" must get a warning with those words, and no other
# line may get one.
Feature: Steps that pass without checking what they say

  # warning: [no-expectation]
  Scenario: Nothing is expected
    Given the cluster in "pair.yaml"

  Scenario: Keywords
    Given the cluster in "pair.yaml"
    Then after every step, "web" was never active twice
    # warning: checks nothing
    And all members are up
    # warning: `Then node "ash" is in standby`
    * node "ash" goes into standby
    When node "ash" leaves standby
    # warning: applies from the start
    And the time is "2026-05-01T00:00:00Z"
    # warning: `Then nothing was done`
    Then nothing happens

  Scenario: Names
    Given the cluster in "shop.yaml"
    # warning: did you mean `north`?
    When ticket "nort" is revoked
    And ticket "north" is granted
    And cluster option "batch-limit" is set to "9"
    # warning: did you mean `batch-limit`?
    And cluster option "batch-limt" is set to ""
    And cluster option "batch-limit" is set to ""
    And option "x-owner" of resource "web" is set to "sales"
    # warning: did you mean `x-owner`?
    And option "x-ownr" of resource "web" is set to "support"
    # warning: shop has no setting
    And option "x-owner" of resource "shop" is set to ""
    # warning: did you mean `room`?
    And attribute "rom" of node "ash" is set to "west"
    # warning: ash has no setting `standby`
    And node "ash" leaves standby
    And node "ash" reports "load" as "1"
    # warning: elm has no setting
    And node "elm" no longer reports "load"
    And node "ash" no longer reports "load"
    # warning: did you mean `room`?
    Then "web" and "mail" were never on nodes with the same "rooms"
    # warning: needs what real agents
    And verify does not report "agent-missing"
    And verify does not report "pair-never-fails-over" from the configuration alone
    And verify does not report "no-monitor" for "web"
    # warning: `Then "web" was not stopped`
    And "web" was not demoted
    # warning: web is not promotable
    And "web" is not promoted on "ash"
    # warning: `Then "web" was never active twice`
    And "web" was never promoted twice
    # warning: cannot be exceeded
    And at most 1 of "shop" ran on a node at a time

  Scenario: Faults that the cluster never meets
    Given the cluster in "shop.yaml"
    # warning: never noticed
    When the monitor of "web" fails on "elm"
    # warning: never noticed
    And the stop of "mail" hangs on "elm"
    # warning: never noticed
    And the start of "mail" sets "load" to "1"
    # warning: let a fencing with that device begin
    And fencing device "pdu" fails
    # warning: for as many runs
    And check "up" fails on "ash"
    # warning: until its next monitor
    And "web" dies
    # warning: never noticed
    And an operator starts "mail" manually on "oak"
    And "disk" dies
    Then nothing was done
    And a fault of "disk" went unnoticed

  Scenario: Faults that the cluster meets in a later step
    Given the cluster in "shop.yaml"
    When "web" dies
    And an operator starts "mail" manually on "oak"
    Then nothing was done
    When 15 seconds pass
    Then "web" was started
    And "shop" was started
    # warning: true for the member web, but not for disk
    And "shop" was stopped
    When check "up" fails on "ash"
    And 1 second passes
    And check "up" passes on "ash"
    And 1 minute passes
    # warning: for as many runs
    And check "up" fails everywhere
    And 10 seconds pass
    # warning: never noticed
    And "web" dies
    # warning: is false for an earlier step
    Then "mail" was never active twice
    And since the latest events, "mail" was never active twice
    And "web" was never active twice

  Scenario: A group starts in part
    Given the cluster in "shop.yaml"
    # warning: only 2 times
    When the start of "web" fails everywhere 5 times
    And node "ash" crashes
    # warning: `Then "disk" was started on "oak"`
    Then "shop" was started on "oak"
    # warning: but not for web
    And node "ash" was fenced before "shop" was started on "oak"
    # warning: but not for web
    And "shop" was started within 1 minute
    # warning: off already
    When node "ash" stops answering

  Scenario: Orders
    Given the cluster
      """
      options: {fencing-enabled: false}
      nodes: [ash]
      resources:
        - {group: one, members: [{primitive: a, agent: "systemd:a", operations: {monitor: {interval: 10s, enabled: false}}}, {primitive: b, agent: "systemd:b"}]}
        - {group: two, members: [{primitive: c, agent: "systemd:c"}, {primitive: d, agent: "systemd:d"}]}
        - {primitive: idle, agent: "systemd:idle", options: {target-role: Stopped}}
        - {primitive: spare, agent: "systemd:spare", options: {target-role: Stopped}}
        - {clone: parts, options: {globally-unique: true}, of: {primitive: part, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}}
      """
    And before the cluster starts, 1 second passes
    And before the cluster starts, the monitor of "part" fails on "ash"
    # warning: began before `start one` was complete
    Then in this order: start one, start two
    # warning: [unenforced-order]
    And in this order: start a, start d
    # warning: also succeeded without waiting
    And in this order: start b, start part
    # warning: [unenforced-order]
    And in this order: start part, start b, start part
    # warning: never completed before
    And "d" was started within 1 minute after "one" was started
    # warning: under the name part:0
    And "part" has failed 0 times on "ash"
    # warning: idle never ran
    And "idle" was never active twice
    And "spare" was never active twice
    And "spare" runs nowhere
    # warning: instead of one
    And verify does not report "no-monitor" for "one"

  Scenario: Periods
    Given the cluster in "shop.yaml"
    # warning: never completed
    And after every step, "web" was not started within 1 minute after node "elm" was fenced
    And after every step, "mail" was not stopped within 1 minute after node "ash" was fenced
    When node "ash" loses power
    Then "mail" was not stopped within 2 minutes after node "ash" was fenced
    # warning: before the period of 3600s is over
    And "mail" was not stopped within 1 hour after node "ash" was fenced
    # warning: never completed
    And "mail" was not stopped within 1 second after node "oak" was fenced
    # warning: began even before
    And "disk" was not started within 1 second after "web" was started on "oak"
    # warning: began in time, but needed
    And node "ash" was fenced within 1 second
    # warning: only if the random fencing delay is short
    And "web" was started within 10 seconds
    And "web" was started within 1 minute
    And node "ash" was fenced before "shop" was started on "oak"
    When 2 minutes pass
    # warning: in another step
    Then "web" was not started within 1 minute after node "ash" was fenced

  Scenario: Reasons
    Given the cluster in "shop.yaml"
    When node "ash" goes into standby
    Then the reason for "stop web on ash" contains "standby"
    And the reason for "shop" contains "standby"
    # warning: contains "it moves to oak, because ash is in standby"
    And the reason for "stop web on ash" contains "fencing"
    # warning: in no reason for `web`
    And the reason for "web" contains "fencing"
    And the rules and facts about "web" mention "fencing"
    # warning: did not attempt
    And the reason for "stop web on elm" contains "standby"
    # warning: did not attempt
    And the reason for "fence ash" contains "standby"

  Scenario: A score that speaks against an action is not its reason
    Given the cluster in "sticky.yaml"
    When node "ash" loses power
    # warning: in no reason for `start web on elm`
    Then the reason for "start web on elm" contains "stickiness"
    And the reason for "start web on elm" contains "ash was lost"
    # warning: `on elm` is not checked
    And the reason for "fence ash on elm" contains "does not answer"

  Scenario: An event waits for a fencing by a certain node
    Given the cluster in "sticky.yaml"
    # warning: `on elm` is not checked
    When during "fence ash on elm", the leader changes
    And node "ash" loses power
    Then "web" runs on "elm"

  Scenario: A switchover leads to the same node
    Given the cluster in "sticky.yaml"
    # warning: it serves there already
    When "web" is switched over to "ash"
    Then "web" runs on "ash"
    When "web" is switched over to "elm"
    Then "web" runs on "elm"

  Scenario: A setting follows an expectation
    Given the cluster in "sticky.yaml"
    Then "web" runs on "ash"
    # warning: applies from the start
    When the time is "2026-05-01T00:00:00Z"

  Scenario: Machines know no instance numbers
    Given the cluster in "sticky.yaml"
    # warning: `Then "cache" runs nowhere`
    Then "cache:0" runs nowhere
    # warning: even while that instance runs
    And "cache:1" does not run on "elm"

  Scenario: Unfencing
    Given the cluster in "database.yaml"
    # warning: `Then node "ash" was unfenced`
    Then node "ash" was fenced
    And node "ash" was unfenced
    And "db" was never promoted twice

  Scenario: Two nodes without fencing
    Given the cluster in "pair.yaml"
    # warning: `Given the cluster has no witness`
    When cluster option "fencing-enabled" is set to "false"
    And node "ash" loses power
    Then "web" runs on "elm"

  Scenario: Two nodes and a witness without fencing
    Given the cluster in "pair.yaml"
    And the cluster has the witness "arbiter"
    When cluster option "fencing-enabled" is set to "false"
    And node "ash" reboots
    Then "web" was started on "elm"
    And node "ash" is online

  Scenario: A race
    Given the cluster in "race.yaml"
    # warning: ash can be fenced instead, or both
    When "ash" and "elm" lose contact
    Then "web" runs on "ash"

  Scenario: A race whose other outcome may be unsafe
    Given the cluster in "race.yaml"
    # warning: during "fence elm", node "elm" loses power
    When "ash" and "elm" lose contact
    Then the cluster did nothing unsafe

  Scenario: A race with a stated outcome
    Given the cluster in "race.yaml"
    When "ash" and "elm" lose contact
    And during "fence elm", node "elm" loses power
    Then the cluster did nothing unsafe

  Scenario: A delay prevents the race
    Given the cluster in "race.yaml"
    When cluster option "priority-fencing-delay" is set to "15s"
    And "ash" and "elm" lose contact
    Then "web" runs on "ash"

  Scenario: A pair has no race
    Given the cluster in "pair.yaml"
    When "ash" and "elm" lose contact
    Then "web" runs on "ash"

  Scenario: The node timeout is longer than the limit
    Given the cluster in "pair.yaml"
    When cluster option "node-timeout" is set to "1min"
    And node "ash" loses power
    # warning: first waits for its `node-timeout`
    Then "web" was started within 30 seconds

  Scenario: The power fails during the fencing delay
    Given the cluster in "pair.yaml"
    # warning: kept the whole fencing delay
    When cluster option "priority-fencing-delay" is set to "30s"
    And cluster option "priority-fencing-power-check" is set to "true"
    And node "ash" stops answering
    And during "fence ash", node "ash" loses power
    Then node "ash" was fenced

  Scenario: A device fails too late
    Given the cluster in "pair.yaml"
    When node "ash" loses power
    # warning: a real one may fail
    And during "fence ash", fencing device "pdu-ash" fails
    Then node "ash" was fenced

  # warning: `Given remote nodes are simulated as connections`
  Scenario: An expectation names a connection
    Given the cluster
      """
      options: {fencing-enabled: false}
      nodes: [ash]
      resources: [{primitive: far, agent: "ocf:pacemaker:remote"}]
      """
    Then "far" was started

  Scenario: Nothing disturbs the service
    Given the cluster in "pair.yaml"
    When 1 minute passes
    # warning: no fault or move
    Then "web" never signed twice
    # warning: no fault or move
    And "web" was never active twice
    # warning: has only 1 resource
    And at most 1 resource ran on a node at a time
    # warning: cannot migrate live
    And "web" was not migrated
    And "web" was not stopped

  Scenario: Events that change nothing
    Given the cluster in "pair.yaml"
    # warning: no resource follows a chain
    When the chain halts
    # warning: [idle-event]
    And the network heals
    # warning: [idle-event]
    And fencing device "pdu-ash" is repaired
    # warning: [idle-event]
    And node "elm" answers again
    # warning: did you mean `standby`?
    And node "ash" reports "stadnby" as "on"
    # warning: did you mean `master-web`?
    And node "ash" reports "master-wbe" as "5"
    Then "web" runs on "ash"

  Scenario: Actions that have become impossible
    Given the cluster in "shop.yaml"
    When node "ash" loses power
    # warning: ended with the loss of ash
    Then "web" was not stopped
    And "web" was not stopped on "oak"
    And "disk" was started on "oak"
    And "disk" was not stopped
    And at most 2 resources ran on a node at a time
    When ticket "north" is revoked
    # warning: happened in an earlier step
    Then node "ash" was not fenced
    When node "ash" comes up
    Then node "ash" was not fenced
    # warning: happened in an earlier step
    And "mail" was not stopped

  Scenario: A fencing is not repeated
    Given the cluster in "pair.yaml"
    When node "ash" loses power
    Then node "ash" was fenced
    When 10 seconds pass
    Then node "ash" was not fenced

  Scenario: Orders that hold only because actions are quick
    Given the cluster in "shop.yaml"
    Then "disk" was started before "web" was started
    # warning: if the start of mail on elm takes 2s, start web on ash does not wait for it
    And "mail" was started before "web" was started
    When node "elm" loses power
    And the stop of "web" takes 10 seconds
    And node "ash" goes into standby
    Then in this order: fence elm, start mail
    And "web" was stopped on "ash" before "web" was started on "oak"
    # warning: if the fencing of elm takes
    And in this order: fence elm, stop disk

  Scenario: Durations that nothing meets
    Given the cluster in "shop.yaml"
    # warning: [unnoticed-fault]
    When the stop of "web" takes 10 seconds
    # warning: [unnoticed-fault]
    And the fencing of node "ash" takes 10 seconds
    Then "web" runs somewhere
