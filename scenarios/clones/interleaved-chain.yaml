# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: interleaved-chain
about: >
  An instance of an interleaved clone cannot start, so neither can the instance after it on the same node.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - {clone: links, of: {primitive: link, agent: "ocf:pacemaker:Dummy"}}
    - {clone: disks, options: {interleave: true}, of: {primitive: disk, agent: "ocf:pacemaker:Dummy"}}
    - {clone: shares, options: {interleave: true}, of: {primitive: share, agent: "ocf:pacemaker:Dummy"}}
  constraints:
    - {order: [links, disks]}
    - {order: [disks, shares]}
    - {locate: links, on: b, score: -INFINITY}
steps:
  - then:
      - {runs: shares, on: a}
      - never: [start disk on b, start share on b]
