scenario: clone
about: The name of a resource in a clone stands for its instances.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - {clone: webs, of: {primitive: web, agent: "systemd:web"}}
    - {clone: none, of: {primitive: unused, agent: "systemd:unused"}, options: {clone-max: 0}}
steps:
  - then:
      - {runs: webs, on: [a, b]}
  - when:
      - reports: {node: a, name: ban-name, value: web}
      - reports: {node: b, name: ban-name, value: unused}
    then:
      - {runs: webs, on: [b]}
