# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: with-two-primaries
about: >
  A resource must run with two others that are not colocated themselves. When the first one moves, the second one moves
  too, so that the resource keeps running.
cluster:
  options: {fencing-enabled: false}
  defaults: {resource: {resource-stickiness: 100}}
  nodes: [a, b]
  resources:
    - {primitive: disk, agent: "ocf:pacemaker:Dummy"}
    - {primitive: ip, agent: "ocf:pacemaker:Dummy"}
    - {primitive: web, agent: "ocf:pacemaker:Dummy"}
  constraints:
    - {colocate: web, with: disk, score: INFINITY}
    - {colocate: web, with: ip, score: INFINITY}
steps:
  - then:
      - {runs: [disk, ip, web], on: a}
  - when:
      - add-constraint: {locate: disk, on: a, score: -INFINITY}
    then:
      - {runs: [disk, ip, web], on: b}
