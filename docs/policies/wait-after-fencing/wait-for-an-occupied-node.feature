Feature: A signer that waits keeps its claim to the node of its follower

  Scenario: The active node of a pair loses power
    Given the cluster
      """
      nodes: [ash, elm]
      resources:
        - {primitive: signer, agent: "ocf:heartbeat:Dummy", options: {x-wait-after-fencing: 2min}}
        - {primitive: follower, agent: "ocf:heartbeat:Dummy"}
        - {primitive: pdu, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "ash,elm"}}
      constraints:
        - {locate: signer, on: ash, score: 20}
        - {colocate: follower, with: signer, score: -INFINITY}
      """
    When node "ash" loses power
    And 1 minute passes
    Then "follower" runs on "elm"
    When 4 minutes pass
    Then "signer" was started on "elm" at least 2 minutes after node "ash" was fenced
    And "signer" was started within 123 seconds after node "ash" was fenced
