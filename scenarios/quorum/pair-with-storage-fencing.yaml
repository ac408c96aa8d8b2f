# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: pair-with-storage-fencing
about: A member of a pair does not continue alone after fencing that leaves the other one its power.
cluster:
  nodes: [ash, elm]
  witnesses: []
  resources:
    - {primitive: web, agent: "systemd:nginx", operations: {monitor: 10s}}
    - {primitive: disks, agent: "stonith:fence_mpath", options: {provides: unfencing}, parameters: {pcmk_host_list: "ash,elm"}}
  constraints:
    - {locate: web, on: ash, score: 10}
steps:
  - then:
      - {runs: web, on: ash}
      - {finding: pair-never-fails-over, for: disks}
  - when:
      - loses-power: ash
    then:
      - happens: fence ash
      - stopped: web
  - when:
      - confirmed-down: ash
    then:
      - {runs: web, on: elm}
