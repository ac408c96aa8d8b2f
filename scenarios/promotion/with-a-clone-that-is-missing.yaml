# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: with-a-clone-that-is-missing
about: The promoted role must run with a clone. It is only on a node that has an instance of that clone.
cluster:
  options: {fencing-enabled: false}
  nodes:
    a: {attributes: {master-engine: 10}}
    b: {attributes: {master-engine: 5}}
  resources:
    - {clone: links, of: {primitive: link, agent: "ocf:pacemaker:Dummy"}}
    - {clone: db, options: {promotable: true}, of: {primitive: engine, agent: "ocf:pacemaker:Stateful"}}
  constraints:
    - {locate: links, on: a, score: -INFINITY}
    - {locate: db, on: a, score: INFINITY}
    - {colocate: db, role: Promoted, with: links, score: INFINITY}
steps:
  - then:
      - happens: promote engine on b
      - never: promote engine on a
