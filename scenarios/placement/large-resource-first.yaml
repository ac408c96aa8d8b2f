# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: large-resource-first
about: >
  Of resources with equal priority and scores, the first in the file chooses first, even if it fits on fewer nodes.
cluster:
  options: {fencing-enabled: false, placement-strategy: utilization}
  nodes: {a: {utilization: {cpu: 4}}, b: {utilization: {cpu: 2}}}
  resources:
    - {primitive: great, agent: "systemd:great", utilization: {cpu: 4}}
    - {primitive: small, agent: "systemd:small", utilization: {cpu: 1}}
steps:
  - then:
      - {runs: great, on: a}
      - {runs: small, on: b}
