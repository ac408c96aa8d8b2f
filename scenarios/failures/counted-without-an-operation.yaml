# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: counted-without-an-operation
about: >
  A fail count of Pacemaker 1.1.15 names no operation. It keeps the resource from its node until a cleanup, like any other.
cluster: counted-without-an-operation.xml
steps:
  - then:
      - stopped: web
  - when:
      - cleaned-up: web
    then:
      - {runs: web, on: a}
