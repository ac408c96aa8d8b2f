# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: interleaved-instance-stops-for-good
about: >
  An instance stops, because the instance that it needs is banned from its node. The resource on that node that is ordered after
  its clone restarts once. The one on the other node keeps running.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - {clone: link, options: {interleave: true}, of: {primitive: link-one, agent: "ocf:pacemaker:Dummy"}}
    - {clone: disk, options: {interleave: true}, of: {primitive: disk-one, agent: "ocf:pacemaker:Dummy"}}
    - {clone: share, options: {interleave: true}, of: {primitive: share-one, agent: "ocf:pacemaker:Dummy"}}
    - {primitive: web, agent: "ocf:pacemaker:Dummy"}
    - {primitive: mail, agent: "ocf:pacemaker:Dummy"}
  constraints:
    - {order: [link, disk]}
    - {order: [disk, share]}
    - {order: [share, web]}
    - {order: [share, mail]}
    - {locate: web, on: a, score: INFINITY}
    - {locate: mail, on: b, score: INFINITY}
    - {locate: disk, where: {attribute: disks, is: broken}, score: -INFINITY}
steps:
  - then:
      - {runs: share, on: [a, b]}
  - when:
      - reports: {node: a, name: disks, value: broken}
    then:
      - in-order: [stop web on a, stop share on a, start web on a]
      - never: stop mail
      - {runs: share, on: b}
  - when:
      - time-passes: 1h
    then:
      - happens: nothing
