# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: pacemaker-on-nodes
about: >
  Pacemaker runs on a, is not masked on b, and c has not reported on it. Nothing starts during a migration, nor after it. A
  cluster that does not replace Pacemaker only warns.
cluster: pacemaker-on-nodes.xml
quorum: given
steps:
  - then:
      - stopped: web
  - when: {cluster-options: {pacemaker-migration: finished}}
    then:
      - stopped: web
  - when: {cluster-options: {pacemaker-migration: none}}
    then:
      - happens: start web on a
