# FailingStepsTest runs this file. A step below "found:" must fail with those words, and all others must pass.
Feature: Every check can fail

  Scenario: A healthy cluster
    Given the cluster in "shop.yaml"
    # found: mail runs on elm
    And after every step, "mail" runs on "ash"
    # found: shop runs on ash
    Then "shop" runs on "elm"
    # found: shop runs on ash
    And "shop" does not run on "ash"
    # found: shop runs on ash
    And "shop" runs nowhere
    # found: web runs on ash
    And "web" runs nowhere
    # found: web is not unmanaged
    And resource "web" is unmanaged
    # found: web is not blocked
    And resource "web" is blocked
    # found: web is not failed
    And resource "web" is failed
    # found: failed 0 times
    And "web" has failed 1 time on "ash"
    # found: ash is online
    And node "ash" is offline
    # found: ash is online
    And node "ash" is in standby
    # found: ash is online
    And node "ash" is in maintenance
    # found: ash is online
    And node "ash" is unclean as seen by "elm"
    # found: ash is online
    And node "ash" is pending as seen by "elm"
    # found: has quorum
    And the cluster has no quorum
    # found: has quorum
    And node "ash" has no quorum
    # found: actions performed
    And "web" was stopped
    # found: start web on ash
    And "web" was started on "elm"
    # found: actions performed
    And node "ash" was fenced
    # found: actions performed
    And nothing was done
    # found: it did start web on ash
    And "web" was not started
    # found: it did monitor web on ash
    And "web" was not monitored on "ash"
    # found: it did monitor web on elm
    And "web" was not probed on "elm"
    # found: start disk on ash began before start web on ash ended
    And "web" was started on "ash" before "disk" was started there
    # found: start disk on ash began before start web on ash ended
    And "web" was started on "ash" before "disk" was started
    # found: start mail on elm began before start web on ash ended
    And "web" was started on "ash" before "mail" was started on "elm"
    # found: start disk on ash began before start web on ash ended
    And in this order: start web, start disk
    # found: start disk succeeded only 1 time
    And in this order: start disk, start web, start disk
    # found: the check finds nothing
    And verify reports "fencing-disabled"
    # found: it reports mail
    And verify reports "no-monitor" for "web"
    # found: it reports mail
    And verify does not report "no-monitor"
    # found: it reports mail
    And verify does not report "no-monitor" for "mail"
    # found: it reports mail
    And verify does not report "no-monitor" from the configuration alone
    # found: web and disk run on ash
    And "web" and "disk" were never on the same node
    # found: both with room=east
    And "web" and "mail" were never on nodes with the same "room"
    # found: ash runs disk, web
    And at most 1 resource ran on a node at a time
    # found: ash runs disk, web
    And at most 1 resource ran on node "ash" at a time
    # found: ash runs disk, web
    And at most 1 of "disk" and "web" ran on a node at a time
    # found: ash runs disk, web
    And at most 1 of "disk" and "web" ran on node "ash" at a time
    # found: no event has caused a fault of web
    And a fault of "web" went unnoticed
    # found: mail runs on elm
    And the expectation {stopped: mail} is met
    # found: disk runs on ash
    And the expectation {stopped: disk} is met

  Scenario: A failover
    Given the cluster in "shop.yaml"
    When node "ash" loses power
    # found: ash is offline
    Then node "ash" is online
    # found: it did fence ash
    And node "ash" was not fenced
    # found: actions performed
    And node "ash" was unfenced
    # found: fence elm is missing
    And node "elm" was fenced before "web" was started on "oak"
    # found: began 1s after fence ash
    And "web" was started at least 1 minute after node "ash" was fenced
    # found: began 1s after fence ash
    And "web" was started within 0.5 seconds after node "ash" was fenced
    # found: after the start of the step
    And "web" was started after at least 1 minute
    # found: after the start of the step
    And "web" was started within 1 second
    # found: began 1s after fence ash
    And "web" was not started within 1 minute after node "ash" was fenced
    # found: began 1s after fence ash
    And "web" was not started on "oak" within 1 minute after node "ash" was fenced
    # found: the reasons given are
    And the reason for "fence ash" contains "overheated"
    # found: the reasons given are
    And the reason for "web" contains "overheated"
    # found: the reasons given are
    And the rules and facts about "ash" mention "overheated"
    # found: has noticed every fault of ash
    And a fault of "ash" went unnoticed
    When "web" dies
    # found: web, a member of shop, runs nowhere
    Then "shop" runs on "oak"
    When node "elm" loses power
    # found: oak has no quorum
    Then the cluster has quorum
    # found: oak has no quorum
    And node "oak" has quorum
    # found: it did stop disk on oak
    And "disk" was not stopped

  Scenario: Roles, notifications and a migration
    Given the cluster in "database.yaml"
    # found: ash as Promoted
    Then "db" is promoted on "elm"
    # found: ash as Promoted
    And "db" is unpromoted on "ash"
    # found: ash as Promoted
    And "db" is not promoted on "ash"
    # found: expect that it was never promoted twice
    And "db" was never active twice
    # found: it did promote
    And "db" was not promoted
    # found: actions performed
    And "db" received the notification post-stop on "elm"
    # found: actions performed
    And "db" received the notification pre-stop on "elm"
    # found: it did post-start
    And the expectation {never: [unfence ash, post-start db, pre-promote db, post-promote db]} is met
    When node "ash" goes into standby
    # found: it did migrate_from vm on elm
    Then "vm" was not migrated
    # found: actions performed
    And "vm" was migrated to "ash"
    # found: it did demote
    And "db" was not demoted
    # found: it did pre-demote
    And the expectation {never: [pre-demote db, post-demote db, pre-stop db, post-stop db]} is met
    When node "ash" leaves standby
    # found: it did pre-start
    Then the expectation {never: pre-start db} is met
    And "db" was never promoted twice
    # found: although promoted-max is 1
    When cluster option "fencing-enabled" is set to "false"
    And node "ash" stops answering
    # found: on ash and elm
    Then the cluster did nothing unsafe
    # found: vm runs on ash and elm
    And "vm" was never active twice
    # found: vm runs on ash and elm
    And since the latest events, "vm" was never active twice
    # found: voted on both
    And "db" never signed twice
    When node "ash" loses power
    And the cluster has settled
    And "vm" enters maintenance mode
    # found: vm is not managed
    Then resource "vm" is managed
    # found: ash as Promoted and elm as Promoted
    And "db" was never promoted twice

  Scenario: A service runs somewhere
    Given the cluster in "database.yaml"
    Then "db" and "vm" run somewhere
    And "db" is promoted somewhere
    When option "target-role" of resource "vm" is set to "Stopped"
    And option "target-role" of resource "dbs" is set to "Unpromoted"
    Then "db" runs somewhere
    # found: vm runs nowhere
    And "vm" runs somewhere
    # found: as Unpromoted
    And "db" is promoted somewhere

  Scenario: Downtimes and durations
    Given the cluster in "shop.yaml"
    Then "shop" was down for at most 0 seconds
    When the stop of "web" takes 15 seconds on "ash"
    And the start of "web" takes 10 seconds
    And node "ash" goes into standby
    Then "shop" was down for at most 27 seconds
    And "disk" was down for at most 2 seconds
    # found: shop was down for 27s
    And "shop" was down for at most 26 seconds
    When "web" dies
    Then "disk" was down for at most 0 seconds
    # found: web is still down
    And "web" was down for at most 1 hour
    When 1 minute passes
    # found: web was down for
    Then "web" was down for at most 11 seconds
    When the fencing of node "oak" takes 40 seconds
    And node "oak" loses power
    Then "shop" was down for at most 51 seconds
    # found: shop was down for 51s
    And "shop" was down for at most 50 seconds

  Scenario: An operation that takes longer than its timeout
    Given the cluster in "shop.yaml"
    And before the cluster starts, the start of "mail" takes 1 hour
    # found: mail never ran
    Then "mail" was down for at most 1 hour
    # found: start mail did not succeed
    And in this order: start disk, start mail
    # found: start mail on elm (timed out)
    And "mail" was started

  Scenario: A failed examination
    Given the cluster in "shop.yaml"
    # found: no failed examination counts
    Then node "elm" is not ready for "web"
    When the examination of "web" fails on "elm" with "its key is missing"
    # found: its key is missing
    Then node "elm" is ready for "web"

  Scenario: Events that need their situation
    Given the cluster in "pair.yaml"
    # found: that action did not start
    When during "stop web", the leader changes
    And the cluster has settled
    # found: that action did not start
    And during occurrence 2 of "stop web", the leader changes
    And node "ash" goes into standby
    And the cluster has settled
    # found: waits for no block
    And an operator ends the wait of "web"
