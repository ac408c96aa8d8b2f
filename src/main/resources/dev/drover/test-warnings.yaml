# Explains the warnings about tests, which ScenarioWarning.Kind lists: by topic, then by id.
# `drover explain ID` prints an entry. After a change, run src/test/manual/generate.
#   text      what it means and what to do; printed as it is, so break lines before 80 characters of text
#   see       a page of the manual that says more

Steps that test less than they say:
  no-expectation:
    text: |-
      Only the safety checks can fail the scenario. `simulate` reports this only
      with `--strict`.

      Add an expectation.
  misplaced-step:
    text: |-
      One of the following applies:

      - An event follows `Then`, so the test performs what it seems to check.
      - A setting follows an expectation or an event, although it applies from the
        start.

      Use `When` or `Given`, or write the matching expectation, such as
      `node "a" is in standby`.
  unknown-name:
    text: |-
      The ticket or attribute does not exist, a removed option or attribute was
      not set, or a new one differs slightly from a name in the configuration or
      in a rule. Or a fencing names a second node, which is not checked.

      Correct the name.
  unnoticed-fault:
    text: |-
      One of the following applies:

      - By the end, no operation, monitor, check or fencing has met a fault, or
        not as often as the event says.
      - A health check still tolerates its failure, or a node fails that is off
        already.

      Choose another node, or add `1 minute passes`. If this is what you mean to
      test, expect that `a fault of "web" went unnoticed`.
  idle-event:
    text: |-
      An event ends a fault that no event has caused, changes a chain that no
      resource follows, or switches a service over to its own node.

      Cause the fault first, add a `block-time` check, or name another node.
  partial-action:
    text: |-
      One of the following applies:

      - Only some members of a group have started or stopped, or did so in time.
      - A fencing only began in time, or was an unfencing.

      Name the member, allow more time, or write `node "a" was unfenced`.
  ambiguous-order:
    text: |-
      One of the following applies:

      - The first member of the later group did not wait for the last member of
        the earlier one.
      - The later action also happened before the earlier one.

      Name the members, their nodes, or each occurrence.
  unenforced-order:
    text: |-
      The later action does not wait for the earlier one. The order holds only
      because a simulated operation takes one second, and it fails if the
      earlier action takes as long as the warning says.

      Add an order constraint or a rule, or expect the actions separately.
  untested-period:
    text: |-
      One of the following applies:

      - The action from which the time counts did not happen, or came after the
        other one.
      - The scenario ends before the period does.

      Count from another action, or add a step such as `1 hour passes`.
  other-step:
    text: |-
      One of the following applies:

      - An expectation with "never", "at most" or "nothing unsafe" is false for an
        earlier step.
      - Another step has the action that "not … within" forbids.
      - "was not fenced", "stopped" or "demoted" holds only because an earlier
        step did that.

      Begin the expectation with `after every step,` or
      `since the latest events,`, or expect the earlier action.
  unrelated-reason:
    text: |-
      The action was not attempted on that node, or the words are not among its
      own reasons: those of the plan, of the step's notes, and of `drover why`
      with its rules and scores.

      Quote its own reason, or write
      `the rules and facts about "web" mention "TEXT"`.
  cannot-fail:
    text: |-
      One of the following applies:

      - The resource never ran, is not promotable, cannot migrate, or ended with
        its machine instead of a stop.
      - No fault or move precedes "never active twice" or "never signed twice".
      - A limit cannot be exceeded, or a finding or fail count has another name.
      - A check of `verify` needs real agents, units or nodes.

      Write what the hint suggests, such as `"web" runs nowhere`.

Results that a running cluster may not have:
  unstated-witnesses:
    text: |-
      One of two members has continued alone, where a pair would wait.

      Add `the cluster has no witness`, or name its witness.
  fencing-timing:
    text: |-
      Two sides fence each other at about the same time, a time limit leaves no
      room for a random delay, or a device fails during a fencing that then
      succeeds.

      Use a fixed fencing delay, allow more time, or cause the fault before the
      fencing. `during "fence b", node "b" loses power` states the outcome of a
      race, and `drover explore` tries all outcomes.
  simulated-time:
    text: |-
      One of the following applies:

      - A time limit or period leaves no room for `node-timeout`.
      - An outage was to end before a fencing, but its time began to pass only
        afterwards.

      Allow more time, or write `during "fence a", the network heals`.
  unlike-daemon:
    text: |-
      One of the following applies:

      - A node loses power during a delay that `priority-fencing-power-check`
        would end.
      - A service starts on a remote or guest node without quorum.

      A running cluster would act differently, so follow the hint of the warning.
  connection-model:
    text: |-
      Remote and guest nodes are simulated as connections, unlike those of a
      running cluster.

      If you intend that, add `remote nodes are simulated as connections`.
