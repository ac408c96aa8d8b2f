Feature: A sidecar of the signer does not take the other sidecars down

  Background:
    Given the cluster
      """
      nodes: [ash, elm]
      defaults: {resource: {resource-stickiness: 100}}
      resources:
        - group: validator
          members:
            - {primitive: address, agent: "ocf:heartbeat:Dummy", operations: {monitor: 10s}}
            - {primitive: signer, agent: "ocf:heartbeat:Dummy", operations: {monitor: 10s}, options: {x-main: true}}
            - primitive: exporter
              agent: ocf:heartbeat:Dummy
              operations: {monitor: 10s}
              options: {critical: false, migration-threshold: 2, x-drover-retry-after: 0}
            - {primitive: alerter, agent: "ocf:heartbeat:Dummy", operations: {monitor: 10s}, options: {critical: false}}
        - {primitive: pdu, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "ash,elm"}}
      constraints:
        - {locate: validator, on: ash, score: 20}
      """
    And after every step, "signer" was never active twice

  Scenario: The exporter restarts alone, and then stays down alone
    When "exporter" dies
    And 1 minute passes
    Then "exporter" was started on "ash"
    And "alerter" was not stopped
    When "exporter" dies
    And 1 minute passes
    Then "exporter" runs nowhere
    And "signer" and "alerter" run on "ash"
    And "alerter" was not stopped

  Scenario: The alerter follows the signer to a node that cannot run the exporter
    When the constraint {locate: exporter, on: elm, score: -INFINITY} is added
    And node "ash" goes into standby
    Then in this order: stop alerter on ash, stop signer on ash, start signer on elm, start alerter on elm
    And "exporter" runs nowhere

  Scenario: The sidecars still restart and stop with the signer
    When "signer" dies
    And 1 minute passes
    Then in this order: stop alerter on ash, stop signer on ash, start signer on ash, start alerter on ash
    When option "target-role" of resource "signer" is set to "Stopped"
    Then "exporter" and "alerter" run nowhere
