# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: reached-elsewhere
about: >
  The options remote-addr and remote-port of a virtual machine determine the address and port of its guest node. If they
  were changed, the connection to that guest node restarts. All other connections and the virtual machines keep running.
cluster: reached-elsewhere.xml
remote-nodes: connections
steps:
  - then:
      - in-order: [stop moved on a, start moved on a]
      - in-order: [stop other-port on a, start other-port on a]
      - {because: start moved, says: definition change}
      - {because: start other-port, says: definition change}
      - never: [stop kept, stop kept-machine, stop moved-machine, stop other-port-machine]
