# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: connected-guest-swaps-hosts
about: >
  Two machines that must stay apart swap their hosts, so only one of them can migrate live. The connection to the
  guest node follows its machine, and does not stop under the guest's service.
cluster: connected-guest-swaps-hosts.xml
remote-nodes: connections
steps:
  - then:
      - in-order: [stop other, migrate machine, migrate vm, start other]
      - never: stop web
