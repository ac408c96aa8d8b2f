# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: unmanaged-and-active-twice
about: Despite multiple-active stop_only, an unmanaged service keeps both copies, and keeps the disk that it runs with.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b, c]
  resources:
    - {primitive: disk, agent: "ocf:pacemaker:Dummy"}
    - {primitive: web, agent: "ocf:pacemaker:Dummy", options: {multiple-active: stop_only}}
  constraints:
    - {colocate: web, with: disk, score: INFINITY}
steps:
  - then:
      - {runs: web, on: a}
  - when:
      - resource-options: {resource: web, values: {is-managed: false}}
    then:
      - {runs: web, on: a}
  - when:
      - started-manually: {resource: web, on: b}
      - cleaned-up: {resource: web, on: b}
    then:
      - {runs: web, on: [a, b]}
  - when:
      - add-constraint: {locate: disk, on: c, score: 100}
    then:
      - {runs: web, on: [a, b]}
      - {runs: disk, on: a}
