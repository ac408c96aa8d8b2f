# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: removed-monitor-on-a-fenced-node
about: >
  A monitor was removed from the configuration, and its node is to be fenced. The service starts elsewhere after the
  fencing, without waiting for that node to cancel the monitor.
cluster: removed-monitor-on-a-fenced-node.xml
steps:
  - then:
      - in-order: [fence b, start mail on a]
