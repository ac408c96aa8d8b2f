# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: machine-failed-and-only-quorum-is-needed
about: >
  The virtual machine of a guest node fails. A resource on the guest node that requires only quorum also counts as
  stopped once the virtual machine has stopped, and is then recovered.
cluster: machine-failed-and-only-quorum-is-needed.xml
remote-nodes: connections
steps:
  - then:
      - in-order: [stop machine on a, start web]
