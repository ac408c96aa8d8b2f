Feature: The role goes to an instance whose health checks pass

  Rule: Role commands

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
              checks:
                healthy: {http: "http://127.0.0.1:8899/health", startup: 20min}
                voting: {http: "http://127.0.0.1:8899/vote", startup: 20min, role: Promoted}
                following: {http: "http://127.0.0.1:8899/lag", startup: 20min, role: Unpromoted}
          - {primitive: pdu, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "ash,elm,oak"}}
        constraints:
          - {locate: signers, on: ash, role: Promoted, score: 500}
          - {locate: signers, on: elm, role: Promoted, score: 100}
        """

    Scenario: A spare whose checks pass comes before a preferred one
      Given before the cluster starts, check "following" fails on "elm"
      When node "ash" loses power
      Then "signer" is promoted on "oak"

    Scenario: If no spare has passed, the preferred one is promoted
      Given before the cluster starts, check "healthy" fails everywhere
      When node "ash" loses power
      And 5 minutes pass
      Then "signer" is promoted on "elm"
      And "signer" was not promoted on "oak"

    Scenario: A signer whose check has never passed gives way
      Given before the cluster starts, check "healthy" fails on "ash"
      When 1 minute passes
      Then "signer" is promoted on "elm"
      And "signer" was not stopped

    Scenario: A check of the promoted role has its startup period, and moves nothing meanwhile
      Given before the cluster starts, check "voting" fails everywhere
      When 10 minutes pass
      Then "signer" was not demoted

    Scenario: A restart of the signer's daemon moves nothing
      When check "healthy" passes everywhere
      And 1 minute passes
      And the cluster enters maintenance mode
      And node "ash" stops answering
      And node "ash" answers again
      And the cluster leaves maintenance mode
      And 5 minutes pass
      Then "signer" was not demoted
      And "signer" is promoted on "ash"

  Rule: Only the promoted role has checks

    Scenario: A spare is ready as soon as it runs
      Given the cluster
        """
        nodes: [ash, elm]
        resources:
          - clone: signers
            options: {promotable: true}
            of:
              primitive: signer
              agent: systemd:signer
              roles: {promote: identity on, demote: identity off, query: identity role}
              checks:
                voting: {http: "http://127.0.0.1:8899/vote", role: Promoted}
          - {primitive: pdu, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "ash,elm"}}
        """
      When the constraint {locate: signers, on: elm, role: Promoted, score: 50} is added
      Then "signer" is promoted on "elm"

  Rule: An agent that sets promotion scores

    Background:
      Given the cluster
        """
        nodes: [ash, elm, oak]
        resources:
          - clone: databases
            options: {promotable: true}
            of:
              primitive: db
              agent: ocf:heartbeat:db
              operations: {monitor: 10s}
              checks:
                up: {tcp: "127.0.0.1:5432", startup: 20min}
          - {primitive: pdu, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "ash,elm,oak"}}
        """
      And before the cluster starts, check "up" fails on "elm"

    Scenario: The higher score wins although its check has not passed
      When node "elm" reports "master-db" as "11"
      And node "oak" reports "master-db" as "10"
      Then "db" is promoted on "elm"
      When 5 minutes pass
      Then "db" is promoted on "elm"

    Scenario: Checks decide between equal scores
      When node "elm" reports "master-db" as "10"
      And node "oak" reports "master-db" as "10"
      Then "db" is promoted on "oak"
