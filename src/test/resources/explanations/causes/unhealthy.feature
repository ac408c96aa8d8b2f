Feature: Two attributes keep a service from its nodes

  Scenario: One is configured, and one is reported
    Given the cluster
      """
      options: {fencing-enabled: false, node-health-strategy: migrate-on-red}
      nodes: {n1: {attributes: {"#health-disk": red}}, n2: {}}
      resources: [{primitive: web, agent: "systemd:nginx"}]
      """
    When node "n2" reports "#health-fan" as "red"
