Feature: A full cluster loses a node

  Scenario: The least important service stops
    Given the cluster
      """
      options: {placement-strategy: balanced}
      defaults: {resource: {resource-stickiness: 100}}
      nodes:
        node1: {utilization: {memory: 16}}
        node2: {utilization: {memory: 16}}
        node3: {utilization: {memory: 16}}
      witnesses: []
      resources:
        - {primitive: shop, agent: "compose:shop", parameters: {project_directory: /srv/shop}, options: {priority: 90}, utilization: {memory: 10}, operations: {monitor: 10s}}
        - {primitive: search, agent: "compose:search", parameters: {project_directory: /srv/search}, options: {priority: 70}, utilization: {memory: 8}, operations: {monitor: 10s}}
        - {primitive: mail, agent: "compose:mail", parameters: {project_directory: /srv/mail}, options: {priority: 50}, utilization: {memory: 6}, operations: {monitor: 10s}}
        - {primitive: wiki, agent: "compose:wiki", parameters: {project_directory: /srv/wiki}, options: {priority: 50}, utilization: {memory: 6}, operations: {monitor: 10s}}
        - {primitive: reports, agent: "compose:reports", parameters: {project_directory: /srv/reports}, options: {priority: 10}, utilization: {memory: 6}, operations: {monitor: 10s}}
        - {primitive: fence-node1, agent: "stonith:fence_ipmilan", parameters: {pcmk_host_list: node1, ip: 192.0.2.101}, operations: {monitor: 1min}}
        - {primitive: fence-node2, agent: "stonith:fence_ipmilan", parameters: {pcmk_host_list: node2, ip: 192.0.2.102}, operations: {monitor: 1min}}
        - {primitive: fence-node3, agent: "stonith:fence_ipmilan", parameters: {pcmk_host_list: node3, ip: 192.0.2.103}, operations: {monitor: 1min}}
      """
    When nothing happens
    Then "shop" runs on "node1"
    When node "node1" loses power
    Then "reports" runs nowhere
