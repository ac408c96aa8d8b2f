# yaml-language-server: $schema=../schema/scenario.schema.json
scenario: small-nodes
about: A small node never runs more than three services, whatever they prefer.
cluster:
  options: {fencing-enabled: false}
  defaults: {resource: {resource-stickiness: 10}}
  nodes:
    big: {attributes: {tier: large}}
    small: {attributes: {tier: small}}
  resources:
    - {primitive: r1, agent: "ocf:pacemaker:Dummy"}
    - {primitive: r2, agent: "ocf:pacemaker:Dummy"}
    - {primitive: r3, agent: "ocf:pacemaker:Dummy"}
    - {primitive: r4, agent: "ocf:pacemaker:Dummy"}
    - {primitive: r5, agent: "ocf:pacemaker:Dummy"}
  constraints:
    - {locate-pattern: "r.*", on: small, score: 100}
steps:
  - step: all prefer the small node, and three may run there
    then:
      - {runs: [r1, r2, r3], on: small}
      - {runs: [r4, r5], on: big}
  - step: without the other node, two services stay stopped
    when: [{standby: big}]
    then:
      - {runs: [r1, r2, r3], on: small}
      - {stopped: r4}
      - {stopped: r5}
      - {because: r4, says: services}
  - step: a stopped service makes room for one of them
    when: [{resource-options: {resource: r1, values: {target-role: Stopped}}}]
    then:
      - in-order: [stop r1 on small, start r4 on small]
      - {stopped: r5}
  - step: when it may run again, it displaces no other service
    when: [{resource-options: {resource: r1, values: {target-role: Started}}}]
    then: [{happens: nothing}]
