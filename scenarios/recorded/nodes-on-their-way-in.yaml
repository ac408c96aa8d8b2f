# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: nodes-on-their-way-in
about: >
  Several nodes are not full members. The cluster fences those that took too long to join, were rejected, do not answer,
  report an unknown state, or were never seen. Nodes that are still joining run no resources yet.
cluster: nodes-on-their-way-in.xml
quorum: given
steps:
  - then:
      - {because: silent, says: peer process is no longer available}
      - {because: banned, says: membership criteria}
      - {because: strange, says: join state is not recognized}
      - {because: unheard, says: has not been seen}
      - {because: late, says: pending timed out}
      - never: [start web on newcomer, start web on joining]
