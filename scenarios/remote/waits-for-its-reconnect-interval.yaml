# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: waits-for-its-reconnect-interval
about: >
  A remote node was fenced after its connection failed. No member tries the connection until the reconnect interval has
  passed, and then it needs no cleanup.
cluster: fenced-and-to-be-tried-later.xml
remote-nodes: connections
steps:
  - then:
      - happens: stop far on a
      - never: start far
  - when:
      - comes-up: far
      - time-passes: 30s
    then:
      - never: start far
  - when:
      - time-passes: 2min
    then:
      - happens: start far
      - never: fence far
