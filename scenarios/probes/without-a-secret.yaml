# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: without-a-secret
about: >
  An idle node could not probe a resource, because it lacks a secret file. The resource is stopped there, and keeps running on its
  own node.
cluster: without-a-secret.xml
quorum: given
steps:
  - then:
      - happens: stop web on a
      - never: [stop web on b, start web]
      - {runs: web, on: b}
