# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: room-left-by-a-move-is-used
about: >
  Two machines lose their node. The lower priority has no right to move a healthy machine, but the scores move that one anyway.
  Its room goes to the machine that would otherwise stay down.
cluster:
  options: {placement-strategy: utilization}
  defaults: {resource: {resource-stickiness: 1, migration-threshold: 1}}
  nodes: {n1: {utilization: {cpu: 5}}, n2: {utilization: {cpu: 5}}, n3: {utilization: {cpu: 7}}}
  resources:
    - {primitive: power, agent: "stonith:fence_dummy"}
    - {primitive: dns, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}, utilization: {cpu: 2}, options: {priority: 5}}
    - {primitive: mail, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}, utilization: {cpu: 2}, options: {priority: 5}}
    - {primitive: wiki, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}, utilization: {cpu: 3}}
    - {primitive: db, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}, utilization: {cpu: 4}, options: {priority: 10}}
    - {primitive: build, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}, utilization: {cpu: 4}}
    - {primitive: proxy, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}, utilization: {cpu: 1}, options: {priority: 10}}
  constraints:
    - {locate: dns, on: n2, score: -INFINITY}
    - {locate: mail, on: n2, score: 10}
    - {locate: mail, on: n3, score: 10}
    - {locate: wiki, on: n1, score: 10}
    - {locate: db, on: n1, score: 10}
    - {locate: db, on: n2, score: -INFINITY}
    - {locate: proxy, on: n3, score: -INFINITY}
steps:
  - when:
      - fails: {resource: build, operation: monitor, on: n3, code: 7, times: 1}
    then:
      - {stopped: build}
  - when:
      - fails: {resource: db, operation: monitor, on: n1, code: 7, times: 1}
    then:
      - {runs: [dns, db], on: n3}
      - {runs: [mail, wiki], on: n2}
  - when:
      - loses-power: n2
    then:
      - {runs: [dns, mail, proxy], on: n1}
      - {runs: [wiki, db], on: n3}
