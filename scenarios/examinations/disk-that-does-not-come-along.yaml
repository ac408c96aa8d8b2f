# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: disk-that-does-not-come-along
about: >
  A disk excuses no missing file if it is disabled, banned from the node, or not tied to the service.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - {primitive: server, agent: "systemd:gitea"}
    - {primitive: tied, agent: "systemd:srv-tied.mount"}
    - {primitive: disabled, agent: "systemd:srv-disabled.mount", options: {target-role: Stopped}}
    - {primitive: banned, agent: "systemd:srv-banned.mount"}
    - {primitive: unrelated, agent: "systemd:srv-unrelated.mount"}
  constraints:
    - {locate: server, on: a, score: 100}
    - {locate: unrelated, on: a, score: 100}
    - {locate: banned, on: b, score: -INFINITY}
    - {colocate: server, with: tied, score: INFINITY}
    - {colocate: disabled, with: server, score: INFINITY}
    - {colocate: banned, with: server, score: INFINITY}
steps:
  - then:
      - {runs: server, on: a}
  - when:
      - examination: {resource: server, on: b, missing-file: /srv/tied/app.env}
    then:
      - {ready-for: server, on: b}
  - when:
      - examination: {resource: server, on: b, missing-file: /srv/disabled/app.env}
    then:
      - {not-ready-for: server, on: b}
  - when:
      - examination: {resource: server, on: b, missing-file: /srv/banned/app.env}
    then:
      - {not-ready-for: server, on: b}
  - when:
      - examination: {resource: server, on: b, missing-file: /srv/unrelated/app.env}
    then:
      - {not-ready-for: server, on: b}
