# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: on-fail-fence
about: >
  The monitor of a resource on a guest node fails, and its on-fail option is fence. The cluster restarts the virtual
  machine of the guest node.
cluster: on-fail-fence.xml
remote-nodes: connections
steps:
  - then:
      - in-order: [stop machine on a, start machine, start web]
