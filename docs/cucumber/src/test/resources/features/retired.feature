Feature: Retired nodes
  Scenario: A service avoids its preferred node if that is retired
    Given the cluster
      """
      nodes: {old: {attributes: {retired: true}}, new: {}}
      resources:
        - {primitive: web, agent: "systemd:nginx"}
        - {primitive: power, agent: "stonith:fence_apc", parameters: {ip: 192.0.2.9}}
      constraints:
        - {locate: web, on: old, score: 50}
      """
    Then "web" runs on "new"
