Feature: A ready spare takes over at once

  A validator runs on every machine, and role commands give one of them the signing identity. A start can take minutes. The role
  waits for no start that it does not need, and goes to an instance whose health checks pass.

  Rule: The shipped pair

    Background:
      Given the cluster in "scenarios/role-commands/cluster.yaml"

    Scenario: The signer crashes, and its next start hangs
      When the start of "validator" hangs on "pcmk1"
      And "validator" dies on "pcmk1"
      And 5 minutes pass
      Then "validator" was promoted on "pcmk2" within 20 seconds
      And "validator" was stopped on "pcmk1" before "validator" was promoted on "pcmk2"

    Scenario: One machine keeps crashing
      When "validator" dies on "pcmk1"
      And 1 minute passes
      And "validator" dies on "pcmk1"
      And 1 minute passes
      And "validator" dies on "pcmk1"
      And 1 minute passes
      Then "validator" is promoted on "pcmk2"
      And "validator" was not promoted on "pcmk1"

    Scenario: The spare waits until the crashed signer is known to have ended
      When the stop of "validator" hangs on "pcmk1"
      And "validator" dies on "pcmk1"
      And 1 minute passes
      Then node "pcmk1" was fenced before "validator" was promoted on "pcmk2"

    Scenario: A spare that is banned from the role does not take it
      When the constraint {locate: validators, on: pcmk2, role: Promoted, score: -INFINITY} is added
      And "validator" dies on "pcmk1"
      And 1 minute passes
      Then "validator" was not promoted on "pcmk2"
      And "validator" is promoted on "pcmk1"

    Scenario: A mandatory order still makes the promotion wait for all starts
      When the constraint {order: [start validators, promote validators], symmetrical: false} is added
      And "validator" dies on "pcmk1"
      And 1 minute passes
      Then "validator" was started on "pcmk1" before "validator" was promoted on "pcmk2"

    Scenario: With notifications, the promotion waits for all starts
      When option "notify" of resource "validators" is set to "true"
      And "validator" dies on "pcmk1"
      And 1 minute passes
      Then "validator" was started on "pcmk1" before "validator" was promoted on "pcmk2"

    Scenario: With promotion scores, the instance that is starting may turn out to be the best
      When node "pcmk1" reports "master-validator" as "20"
      And node "pcmk2" reports "master-validator" as "10"
      And the stop of "validator" on "pcmk1" sets "master-validator" to "0"
      And the start of "validator" on "pcmk1" sets "master-validator" to "20"
      And "validator" dies on "pcmk1"
      And 1 minute passes
      Then "validator" was not promoted on "pcmk2"
      And "validator" is promoted on "pcmk1"

    Scenario: The signer crashes while the spare is starting, and the first to run is promoted
      When node "pcmk2" goes into standby
      Then "validator" does not run on "pcmk2"
      When the start of "validator" hangs on "pcmk1"
      And during "start validator on pcmk2", the monitor of "validator" fails on "pcmk1"
      And node "pcmk2" leaves standby
      Then "validator" was promoted on "pcmk2" within 20 seconds

    Scenario: An operator moves the role to a spare whose start hangs
      When node "pcmk2" goes into standby
      Then "validator" does not run on "pcmk2"
      When the start of "validator" hangs on "pcmk2"
      And the constraint {locate: validators, on: pcmk2, role: Promoted, score: INFINITY} is added
      And node "pcmk2" leaves standby
      Then "validator" was not demoted on "pcmk1"

    Scenario: An operator puts the signer into standby while the spare is starting
      When node "pcmk2" goes into standby
      Then "validator" does not run on "pcmk2"
      When during "start validator on pcmk2", node "pcmk1" goes into standby
      And node "pcmk2" leaves standby
      Then "validator" was started on "pcmk2" before "validator" was promoted there
      And "validator" was stopped on "pcmk1" before "validator" was promoted on "pcmk2"

    Scenario: An operator moves the role back to a machine that has kept crashing
      When "validator" dies on "pcmk1"
      And 1 minute passes
      And "validator" dies on "pcmk1"
      And 1 minute passes
      And the constraint {locate: validators, on: pcmk1, role: Promoted, score: INFINITY} is added
      Then "validator" is promoted on "pcmk1"

  Rule: Three machines

    Background:
      Given the cluster
        """
        nodes: [ash, elm, oak]
        resources:
          - clone: signers
            options: {promotable: true}
            of:
              primitive: signer
              agent: systemd:signer
              roles: {promote: identity on, demote: identity off, query: identity role}
              operations: {start: {timeout: 10min}}
          - {primitive: pdu, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "ash,elm,oak"}}
        """

    Scenario: The signer fails while another instance is starting
      When node "elm" goes into standby
      Then "signer" is promoted on "ash"
      When the start of "signer" hangs on "elm"
      And during "start signer on elm", the monitor of "signer" fails on "ash"
      And node "elm" leaves standby
      Then "signer" was promoted on "oak" within 6 minutes

    Scenario: The spare waits for the probe of a returning machine, which may be signing
      When node "oak" is shut down
      Then "signer" is promoted on "ash"
      When the probe of "signer" hangs on "oak"
      And node "oak" comes up
      And node "ash" goes into standby
      Then "signer" was promoted on "elm" after at least 20 seconds

    Scenario: At the first start, one slow machine delays nobody
      Given before the cluster starts, the start of "signer" hangs on "ash"
      Then "signer" was promoted on "elm" within 20 seconds

  Rule: An agent that sets promotion scores

    Background:
      Given the cluster
        """
        nodes: [ash, elm]
        resources:
          - clone: databases
            options: {promotable: true}
            of: {primitive: db, agent: "ocf:heartbeat:db"}
          - {primitive: pdu, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "ash,elm"}}
        constraints:
          - {locate: databases, on: ash, role: Promoted, score: 500}
        """

    Scenario: The primary keeps its role until the preferred instance runs
      When node "elm" reports "master-db" as "10"
      And node "ash" loses power
      Then "db" is promoted on "elm"
      When the start of "db" hangs on "ash"
      And node "ash" comes up
      Then "db" was not demoted on "elm"

    Scenario: A higher score from the agent counts although its instance has to start first
      When node "elm" reports "master-db" as "10"
      And node "ash" goes into standby
      Then "db" is promoted on "elm"
      When node "ash" reports "master-db" as "20"
      And node "ash" leaves standby
      Then "db" was demoted on "elm" before "db" was started on "ash"
