# yaml-language-server: $schema=../schema/scenario.schema.json
scenario: backup
about: A group stays whole on a node in standby until its backup has ended, whether the backup names a member or the group.
cluster:
  nodes: [n1, n2, n3]
  defaults: {resource: {resource-stickiness: 100}}
  resources:
    - group: shop
      members:
        - {primitive: ip, agent: "ocf:pacemaker:Dummy"}
        - {primitive: db, agent: "ocf:pacemaker:Dummy"}
        - {primitive: web, agent: "ocf:pacemaker:Dummy"}
    - {primitive: fencer, agent: "stonith:fence_dummy"}
  constraints:
    - {locate: fencer, on: n3, score: 100}
    - {locate: shop, on: n3, score: -INFINITY}
steps:
  - then: [{runs: shop, on: n1}]
  - when: [{reports: {node: n1, name: backup, value: db}}, {standby: n1}]
    then: [{happens: nothing}]
  - when: [{reports: {node: n1, name: backup, value: shop}}]
    then: [{happens: nothing}]
  - when: [{reports: {node: n1, name: backup, value: none}}]
    then: [{runs: shop, on: n2}]
  - when: [{unstandby: n1}, {reports: {node: n2, name: backup, value: db}}]
    then: [{runs: shop, on: n2}]
  - step: a failover does not wait
    when: [{loses-power: n2}]
    then: [{runs: shop, on: n1}]
