# The Gherkin steps of feature files, and what they mean in a scenario file.
#
# `sentence` is a Cucumber expression. `setting` is a part of the scenario, `event` an event, and `expectation` an
# expectation of a step. `$1` is the first parameter, `$text` the text below the step. The first entry that matches
# counts. `example` is in docs/reference/test-steps.md. `check` is suggested if an event follows `Then`.
#
# `when` and `then` are those of a scenario step: as a setting `when` belongs to the first one, and an empty list gives a step
# without events or expectations.

- setting: {cluster: $1}
  sentence: the cluster in {string}
  example: the cluster in "cluster.yaml"
- setting: {cluster: $text}
  sentence: the cluster
  example: the cluster
- setting: {start: online}
  sentence: all members are up
  example: all members are up
- setting: {start: unseen}
  sentence: the state of the nodes is unknown
  example: the state of the nodes is unknown
- setting: {witnesses: []}
  sentence: the cluster has no witness
  example: the cluster has no witness
- setting: {witnesses: $1}
  sentence: the cluster has the witness(es) {names}
  example: the cluster has the witness "arbiter"
- setting: {quorum: majority}
  sentence: quorum needs a majority
  example: quorum needs a majority
- setting: {quorum: two-node}
  sentence: one of two members is enough for quorum
  example: one of two members is enough for quorum
- setting: {quorum: given}
  sentence: quorum is as the cluster file says
  example: quorum is as the cluster file says
- setting: {clock: $1}
  sentence: the time is {string}
  example: the time is "2026-01-31T12:00:00Z"
- setting: {remote-nodes: connections}
  sentence: remote nodes are simulated as connections
  example: remote nodes are simulated as connections
- setting: {always: [$1]}
  sentence: "after every step, {expectation}"
  example: after every step, "web" was never active twice
- setting: {when: [$1]}
  sentence: "before the cluster starts, {event}"
  example: before the cluster starts, the start of "web" hangs on "node1"

- event: {comes-up: $1}
  sentence: node(s) {names} come(s) up
  example: node "node1" comes up
  check: node $1 is online
- event: {loses-power: $1}
  sentence: node(s) {names} lose(s) power
  example: node "node1" loses power
  check: node $1 is offline
- event: {loses-power: $1}
  sentence: node(s) {names} crash(es)
  example: node "node1" crashes
  check: node $1 is offline
- event: {reboots: $1}
  sentence: node(s) {names} reboot(s)
  example: node "node1" reboots
  check: node $1 was fenced
- event: {stops-answering: $1}
  sentence: node(s) {names} stop(s) answering
  example: node "node1" stops answering
- event: {answers-again: $1}
  sentence: node(s) {names} answer(s) again
  example: node "node1" answers again
  check: node $1 is online
- event: {shuts-down: $1}
  sentence: node(s) {names} is/are shut down
  example: node "node1" is shut down
  check: node $1 is offline
- event: {confirmed-down: $1}
  sentence: an operator confirms that node(s) {names} is/are off
  example: an operator confirms that node "node1" is off
- event: {fencing-requested: $1}
  sentence: an operator fences node(s) {names}
  example: an operator fences node "node1"
  check: node $1 was fenced
- event: {standby: $1}
  sentence: node(s) {names} go(es) into standby
  example: node "node1" goes into standby
  check: node $1 is in standby
- event: {unstandby: $1}
  sentence: node(s) {names} leave(s) standby
  example: node "node1" leaves standby
- event: {switchover: {resource: $1, to: $2}}
  sentence: "{names} is/are switched over to {string}"
  example: '"web" is switched over to "node2"'
  check: $1 runs on $2
- event: {enters-maintenance: cluster}
  sentence: the cluster enters maintenance mode
  example: the cluster enters maintenance mode
- event: {leaves-maintenance: cluster}
  sentence: the cluster leaves maintenance mode
  example: the cluster leaves maintenance mode
- event: {enters-maintenance: $1}
  sentence: "{names} enter(s) maintenance mode"
  example: '"web" enters maintenance mode'
- event: {leaves-maintenance: $1}
  sentence: "{names} leave(s) maintenance mode"
  example: '"web" leaves maintenance mode'
- event: {reports: {node: $1, name: $2, value: $3}}
  sentence: node(s) {names} report(s) {string} as {string}
  example: node "node1" reports "pingd" as "0"
- event: {reports: {node: $1, name: $2}}
  sentence: node(s) {names} no longer report(s) {string}
  example: node "node1" no longer reports "pingd"
- event: {node-attributes: {node: $2, values: {$1: $3}}}
  sentence: attribute {string} of node(s) {names} is set to {string}
  example: attribute "rack" of node "node1" is set to "r2"

- event: {examination: {resource: $1, on: $2, fails: true}}
  sentence: the examination of {string} fails on {names}
  example: the examination of "web" fails on "node2"
- event: {examination: {resource: $1, on: $2, reason: $3}}
  sentence: the examination of {string} fails on {names} with {string}
  example: the examination of "web" fails on "node2" with "the unit is masked"
- event: {examination: {resource: $1, on: $2, missing-file: $3}}
  sentence: the examination of {string} on {names} finds no file {string}
  example: the examination of "web" on "node2" finds no file "/etc/web.key"
- event: {examination: {resource: $1, on: $2}}
  sentence: the examination of {string} passes on {names}
  example: the examination of "web" passes on "node2"
- event: {fails: {resource: $1, operation: monitor, on: $2, code: 7}}
  sentence: the monitor of {names} fails on {names}
  example: the monitor of "web" fails on "node1"
  check: $1 has failed 1 time on $2
- event: {fails: {resource: $2, operation: $1, on: $3}}
  sentence: the {word} of {names} fails on {names}
  example: the start of "web" fails on "node1"
- event: {fails: {resource: $2, operation: $1, on: $3, times: $4}}
  sentence: the {word} of {names} fails on {names} {times}
  example: the stop of "web" fails on "node1" every time
- event: {fails: {resource: $2, operation: $1, on: $3, times: $4, code: $5}}
  sentence: the {word} of {names} fails on {names} {times} with code {int}
  example: the start of "web" fails on "node1" 2 times with code 5
- event: {fails: {resource: $2, operation: $1, on: $3, times: $4, code: $5, reason: $6}}
  sentence: the {word} of {names} fails on {names} {times} with code {int} and says {string}
  example: the start of "web" fails on "node1" once with code 5 and says "no disk"
- event: {fails: {resource: $2, operation: $1, times: $3}}
  sentence: the {word} of {names} fails everywhere {times}
  example: the start of "web" fails everywhere every time
- event: {fails: {resource: $2, operation: $1, times: $3, code: $4}}
  sentence: the {word} of {names} fails everywhere {times} with code {int}
  example: the start of "web" fails everywhere 3 times with code 5
- event: {hangs: {resource: $2, operation: $1, on: $3}}
  sentence: the {word} of {names} hangs on {names}
  example: the monitor of "web" hangs on "node1"
- event: {hangs: {resource: $2, operation: $1, on: $3, times: $4}}
  sentence: the {word} of {names} hangs on {names} {times}
  example: the stop of "web" hangs on "node1" every time
- event: {hangs: {resource: $2, operation: $1, times: $3}}
  sentence: the {word} of {names} hangs everywhere {times}
  example: the start of "web" hangs everywhere 2 times
- event: {takes: {resource: $2, operation: $1, time: $3}}
  sentence: the {word} of {names} takes {duration}
  example: the start of "web" takes 10 seconds
- event: {takes: {resource: $2, operation: $1, time: $3, on: $4}}
  sentence: the {word} of {names} takes {duration} on {names}
  example: the stop of "web" takes 15 seconds on "node1"
- event: {fencing-takes: {node: $1, time: $2}}
  sentence: the fencing of node(s) {names} takes {duration}
  example: the fencing of node "node1" takes 20 seconds
- event: {repaired: {resource: $2, operation: $1}}
  sentence: the {word} of {names} works again
  example: the stop of "web" works again
- event: {repaired: {resource: $2, operation: $1, on: $3}}
  sentence: the {word} of {names} works again on {names}
  example: the stop of "web" works again on "node1"
- event: {repaired: $1}
  sentence: "{names} work(s) again"
  example: '"web" works again'
  check: $1 was started
- event: {dies: $1}
  sentence: "{names} die(s)"
  example: '"web" dies'
  check: $1 runs nowhere
- event: {dies: {resource: $1, on: $2}}
  sentence: "{names} die(s) on {names}"
  example: '"ntp" dies on "node1"'
  check: $1 does not run on $2
- event: {started-manually: {resource: $1, on: $2}}
  sentence: an operator starts {names} manually on {names}
  example: an operator starts "web" manually on "node2"
- event: {agent-sets: {resource: $2, operation: $1, name: $3, value: $4}}
  sentence: the {word} of {names} sets {string} to {string}
  example: the start of "web" sets "master-web" to "5"
- event: {agent-sets: {resource: $2, operation: $1, on: $3, name: $4, value: $5}}
  sentence: the {word} of {names} on {names} sets {string} to {string}
  example: the start of "web" on "node1" sets "master-web" to "10"
- event: {agent-sets: {resource: $2, operation: $1, node: $4, name: $3, value: $5}}
  sentence: the {word} of {names} sets {string} of node {string} to {string}
  example: the promote of "web" sets "master-web" of node "node2" to "1"
- event: {agent-sets: {resource: $2, operation: $1, name: $3, value: $4, private: true}}
  sentence: the {word} of {names} privately sets {string} to {string}
  example: the pre-promote of "web" privately sets "position" to "42"
- event: {check: {name: $1, on: $2, fails: true}}
  sentence: check {string} fails on {names}
  example: check "up" fails on "node1"
- event: {check: {name: $1, resource: $2, on: $3, fails: true}}
  sentence: check {string} of {names} fails on {names}
  example: check "up" of "web" fails on "node1"
- event: {check: {name: $1, fails: true}}
  sentence: check {string} fails everywhere
  example: check "up" fails everywhere
- event: {check: {name: $1, on: $2}}
  sentence: check {string} passes on {names}
  example: check "up" passes on "node1"
- event: {check: {name: $1}}
  sentence: check {string} passes everywhere
  example: check "up" passes everywhere
- event: {check: {name: $1, value: $2, on: $3}}
  sentence: check {string} returns {string} on {names}
  example: check "up" returns "5000" on "node1"
- event: {check: {name: $1, value: $2, on: $3, rises-per-minute: $4}}
  sentence: check {string} returns {string} on {names} and rises by {int} per minute
  example: check "up" returns "5000" on "node1" and rises by 30 per minute
- event: {cleaned-up: everything}
  sentence: all failures are cleaned up
  example: all failures are cleaned up
- event: {cleaned-up: $1}
  sentence: failures of {names} are cleaned up
  example: failures of "web" are cleaned up
- event: {cleaned-up: {resource: $1, on: $2}}
  sentence: failures of {names} on {names} are cleaned up
  example: failures of "web" on "node1" are cleaned up
  check: $1 has failed 0 times on $2

- event: {fence-device-fails: $1}
  sentence: fencing device(s) {names} fail(s)
  example: fencing device "fence-node1" fails
- event: {fence-device-hangs: $1}
  sentence: fencing device(s) {names} hang(s)
  example: fencing device "fence-node1" hangs
- event: {fence-device-repaired: $1}
  sentence: fencing device(s) {names} is/are repaired
  example: fencing device "fence-node1" is repaired

- event: {network: {splits: [[$1], [$2]]}}
  sentence: "{string} and {string} lose contact"
  example: '"node1" and "node2" lose contact'
- event: {network: {splits: [$1, $2]}}
  sentence: the network separates {names} from {names}
  example: the network separates "node1" and "node2" from "node3"
- event: {network: {splits: [$1, $2, $3]}}
  sentence: the network separates {names} from {names} from {names}
  example: the network separates "node1" from "node2" from "node3"
- event: {network: {splits: [$1, $2], without-reach: $3}}
  sentence: the network separates {names} from {names}, and {names} from the reach addresses
  example: the network separates "node1" from "node2", and "node1" from the reach addresses
- event: {network: {link-breaks: [$1, $2]}}
  sentence: the link between {string} and {string} breaks
  example: the link between "node1" and "node2" breaks
- event: {network: {loses-clients: $1}}
  sentence: the clients' network fails on {names}
  example: the clients' network fails on "node1"
- event: {network: {regains-clients: $1}}
  sentence: the clients' network returns on {names}
  example: the clients' network returns on "node1"
- event: {network: heals}
  sentence: the network heals
  example: the network heals
- event: {quorum: lost}
  sentence: quorum is lost
  example: quorum is lost
  check: the cluster has no quorum
- event: {quorum: regained}
  sentence: quorum is regained
  example: quorum is regained
  check: the cluster has quorum
- event: {ticket: {name: $1, is: $2}}
  sentence: ticket {string} is {ticket}
  example: ticket "siteA" is granted
- event: {during: {action: $1, event: $2}}
  sentence: "during {string}, {event}"
  example: during "start web on node1", node "node1" loses power
- event: {during: {occurrence: $1, action: $2, event: $3}}
  sentence: "during occurrence {int} of {string}, {event}"
  example: during occurrence 2 of "fence node1", node "node1" loses power
- event: {during: {action: $1, optional: true, event: $2}}
  sentence: "if {string} occurs, meanwhile {event}"
  example: if "start web on node1" occurs, meanwhile node "node1" loses power
- event: {leader: changes}
  sentence: the leader changes
  example: the leader changes
- event: {leader: rechecks}
  sentence: the leader rechecks the cluster
  example: the leader rechecks the cluster
- event: {time-passes: $1}
  sentence: "{duration} pass(es)"
  example: 60 seconds pass

- event: {chain: halts}
  sentence: the chain halts
  example: the chain halts
- event: {chain: resumes}
  sentence: the chain resumes
  example: the chain resumes
- event: {chain: {block-interval: $1}}
  sentence: the chain makes a block every {duration}
  example: the chain makes a block every 12 seconds
- event: {lags: {node: $1, by: $2}}
  sentence: node(s) {names} lag(s) {duration} behind the chain
  example: node "node2" lags 30 seconds behind the chain
- event: {lags: {node: $1}}
  sentence: node(s) {names} receive(s) no more blocks
  example: node "node2" receives no more blocks
- event: {catches-up: $1}
  sentence: node(s) {names} catch(es) up with the chain
  example: node "node2" catches up with the chain
- event: {wait-skipped: $1}
  sentence: an operator ends the wait of {names}
  example: an operator ends the wait of "web"

- event: {cluster-options: {$1: $2}}
  sentence: cluster option {string} is set to {string}
  example: cluster option "no-quorum-policy" is set to "freeze"
- event: {resource-options: {resource: $2, values: {$1: $3}}}
  sentence: option {string} of resource(s) {names} is set to {string}
  example: option "target-role" of resource "web" is set to "Stopped"
- event: {add-constraint: $1}
  sentence: the constraint {map} is added
  example: 'the constraint {colocate: web, with: db, score: INFINITY} is added'
- event: {remove-constraint: $1}
  sentence: constraint(s) {names} is/are removed
  example: constraint "web-on-node1" is removed
- event: {remove-resource: $1}
  sentence: resource(s) {names} is/are removed
  example: resource "web" is removed

- event: {when: []}
  sentence: nothing happens
  example: nothing happens
  check: nothing was done
- event: $1
  sentence: the event {map} happens
  example: 'the event {hangs: {resource: [web, db], operation: start, times: 2}} happens'

- expectation: {runs: $1, on: $2}
  sentence: "{names} run(s) on {names}"
  example: '"web" runs on "node1"'
- expectation: {runs: $1, on: $2, role: Promoted}
  sentence: "{names} is/are promoted on {names}"
  example: '"db" is promoted on "node1"'
- expectation: {runs: $1, on: $2, role: Unpromoted}
  sentence: "{names} is/are unpromoted on {names}"
  example: '"db" is unpromoted on "node2" and "node3"'
- expectation: {does-not-run: $1, on: $2}
  sentence: "{names} does/do not run on {names}"
  example: '"web" does not run on "node1"'
- expectation: {does-not-run: $1, on: $2, role: Promoted}
  sentence: "{names} is/are not promoted on {names}"
  example: '"db" is not promoted on "node1"'
- expectation: {stopped: $1}
  sentence: "{names} run(s) nowhere"
  example: '"web" runs nowhere'
- expectation: {runs-somewhere: $1}
  sentence: "{names} run(s) somewhere"
  example: '"web" runs somewhere'
- expectation: {runs-somewhere: $1, role: Promoted}
  sentence: "{names} is/are promoted somewhere"
  example: '"db" is promoted somewhere'
- expectation: {longest-downtime: $2, of: $1}
  sentence: "{names} was/were down for at most {duration}"
  example: '"web" was down for at most 30 seconds'
- expectation: {resource: $1, is: $2}
  sentence: resource(s) {names} is/are {resource-state}
  example: resource "web" is blocked
- expectation: {ready-for: $2, on: $1}
  sentence: node {string} is ready for {names}
  example: node "node2" is ready for "web"
- expectation: {not-ready-for: $2, on: $1}
  sentence: node {string} is not ready for {names}
  example: node "node2" is not ready for "web"
- expectation: {failures: $1, on: $3, count: $2}
  sentence: "{names} has/have failed {int} time(s) on {string}"
  example: '"web" has failed 1 time on "node1"'
- expectation: {node: $1, is: $2}
  sentence: node(s) {names} is/are {condition}
  example: node "node1" is in standby
- expectation: {node: $1, is: $2, seen-by: $3}
  sentence: node(s) {names} is/are {condition} as seen by {string}
  example: node "node1" is unclean as seen by "node2"
- expectation: {quorum: held}
  sentence: the cluster has quorum
  example: the cluster has quorum
- expectation: {quorum: lost}
  sentence: the cluster has no quorum
  example: the cluster has no quorum
- expectation: {quorum: held, seen-by: $1}
  sentence: node {string} has quorum
  example: node "node1" has quorum
- expectation: {quorum: lost, seen-by: $1}
  sentence: node {string} has no quorum
  example: node "node1" has no quorum

- expectation: {happens: $2 $1}
  sentence: "{string} was {action}"
  example: '"web" was started'
- expectation: {happens: $2 $1 on $3}
  sentence: "{string} was {action} on {string}"
  example: '"web" was stopped on "node1"'
- expectation: {happens: migrate $1 on $2}
  sentence: "{string} was migrated to {string}"
  example: '"web" was migrated to "node2"'
- expectation: {happens: fence $1}
  sentence: node {string} was fenced
  example: node "node1" was fenced
- expectation: {happens: unfence $1}
  sentence: node {string} was unfenced
  example: node "node1" was unfenced
- expectation: {happens: $2 $1 on $3}
  sentence: "{string} received the notification {word} on {string}"
  example: '"web" received the notification post-start on "node2"'
- expectation: {happens: nothing}
  sentence: nothing was done
  example: nothing was done
- expectation: {never: $2 $1}
  sentence: "{string} was not {action}"
  example: '"web" was not stopped'
- expectation: {never: $2 $1 on $3}
  sentence: "{string} was not {action} on {string}"
  example: '"web" was not started on "node2"'
- expectation: {never: migrate $1}
  sentence: "{string} was not migrated"
  example: '"web" was not migrated'
- expectation: {never: fence $1}
  sentence: node {string} was not fenced
  example: node "node1" was not fenced
- expectation: {in-order: [$2 $1 on $3, $5 $4 on $3]}
  sentence: "{string} was {action} on {string} before {string} was {action} there"
  example: '"db" was started on "node1" before "web" was started there'
- expectation: {in-order: [$2 $1 on $3, $5 $4 on $6]}
  sentence: "{string} was {action} on {string} before {string} was {action} on {string}"
  example: '"web" was stopped on "node1" before "web" was started on "node2"'
- expectation: {in-order: [fence $1, $3 $2 on $4]}
  sentence: node {string} was fenced before {string} was {action} on {string}
  example: node "node1" was fenced before "web" was started on "node2"
- expectation: {in-order: [$1, $2]}
  sentence: "{past-action} before {past-action}"
  example: '"db" was started before "web" was started'
- expectation: {in-order: $1}
  sentence: "in this order: {actions}"
  example: 'in this order: fence node1, start db on node2, start web on node2'
- expectation: {happens: $1, at-least: $2, after: $3}
  sentence: "{past-action} at least {duration} after {past-action}"
  example: '"web" was started on "node2" at least 2 minutes after node "node1" was fenced'
- expectation: {happens: $1, within: $2, after: $3}
  sentence: "{past-action} within {duration} after/of {past-action}"
  example: '"web" was started within 30 seconds after "db" was promoted on "node2"'
- expectation: {happens: $1, at-least: $2}
  sentence: "{past-action} after at least {duration}"
  example: '"web" was stopped after at least 10 minutes'
- expectation: {happens: $1, within: $2}
  sentence: "{past-action} within {duration}"
  example: 'node "node1" was fenced within 1 minute'
- expectation: {never: $2 $1, within: $3, after: $4}
  sentence: "{string} was not {action} within {duration} after/of {past-action}"
  example: '"web" was not started within 2 minutes after node "node1" was fenced'
- expectation: {never: $2 $1 on $3, within: $4, after: $5}
  sentence: "{string} was not {action} on {string} within {duration} after/of {past-action}"
  example: '"web" was not started on "node1" within 1 hour after "web" was stopped on "node1"'
- expectation: {because: $1, says: $2}
  sentence: the reason for {string} contains {string}
  example: the reason for "fence node1" contains "does not answer"
- expectation: {rules-about: $1, mention: $2}
  sentence: the rules and facts about {string} mention {string}
  example: the rules and facts about "node1" mention "never been seen"
- expectation: {finding: $1}
  sentence: verify reports {names}
  example: verify reports "fencing-disabled"
- expectation: {finding: $1, for: $2}
  sentence: verify reports {names} for {string}
  example: verify reports "no-monitor" for "web"
- expectation: {no-finding: $1}
  sentence: verify does not report {names}
  example: verify does not report "fencing-disabled"
- expectation: {no-finding: $1, for: $2}
  sentence: verify does not report {names} for {string}
  example: verify does not report "no-monitor" for "web"
- expectation: {no-finding: $1, from: configuration}
  sentence: verify does not report {names} from the configuration alone
  example: verify does not report "pair-never-fails-over" from the configuration alone

- expectation: {safety: strict}
  sentence: the cluster did nothing unsafe
  example: the cluster did nothing unsafe
- expectation: {never-active-twice: $1}
  sentence: "{names} was/were never active twice"
  example: '"web" was never active twice'
- expectation: {never-promoted-twice: $1}
  sentence: "{names} was/were never promoted twice"
  example: '"db" was never promoted twice'
- expectation: {never-signed-twice: $1}
  sentence: "{names} never signed twice"
  example: '"web" never signed twice'
- expectation: {never-together: [$1, $2]}
  sentence: "{string} and {string} were never on the same node"
  example: '"web" and "db" were never on the same node'
- expectation: {never-together: [$1, $2], by: $3}
  sentence: "{string} and {string} were never on nodes with the same {string}"
  example: '"web" and "db" were never on nodes with the same "rack"'
- expectation: {at-most: $1}
  sentence: at most {int} resource(s) ran on a node at a time
  example: at most 3 resources ran on a node at a time
- expectation: {at-most: $1, on: $2}
  sentence: at most {int} resource(s) ran on node {string} at a time
  example: at most 3 resources ran on node "node1" at a time
- expectation: {at-most: $1, of: $2}
  sentence: at most {int} of {names} ran on a node at a time
  example: at most 1 of "web", "db" and "ntp" ran on a node at a time
- expectation: {at-most: $1, of: $2, on: $3}
  sentence: at most {int} of {names} ran on node {string} at a time
  example: at most 1 of "web" and "db" ran on node "node1" at a time
- expectation: {in-this-step: $1}
  sentence: since the latest events, {expectation}
  example: since the latest events, "web" was never active twice
- expectation: {unnoticed: $1}
  sentence: a fault of {names} went unnoticed
  example: a fault of "web" went unnoticed

- expectation: {then: []}
  sentence: the cluster has settled
  example: the cluster has settled
- expectation: $1
  sentence: the expectation {map} is met
  example: 'the expectation {runs: [web, db], on: node1, role: Started} is met'
