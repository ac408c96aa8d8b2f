# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: known-only-by-its-probe
about: >
  The only record of a resource is a probe that found it running, as expected. The resource counts as active there, and starts
  nowhere else.
cluster: known-only-by-its-probe.xml
quorum: given
steps:
  - then:
      - never: [probe web on b, start web, stop web]
      - {runs: web, on: b}
