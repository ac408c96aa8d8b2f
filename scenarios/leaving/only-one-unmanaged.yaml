# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: only-one-unmanaged
about: >
  Some resources on a node are unmanaged when it is shut down. They count as active there until it has been fenced,
  while an independent managed resource moves. Instances of an unmanaged clone on other nodes are not affected.
cluster:
  options: {fencing-enabled: true}
  nodes: [a, b, c]
  resources:
    - {primitive: till, agent: "ocf:heartbeat:Dummy"}
    - {primitive: scale, agent: "ocf:heartbeat:Dummy"}
    - group: shop
      members:
        - {primitive: address, agent: "ocf:heartbeat:Dummy"}
        - {primitive: door, agent: "ocf:heartbeat:Dummy"}
    - clone: lamps
      of: {primitive: lamp, agent: "ocf:heartbeat:Dummy"}
    - {primitive: power, agent: "stonith:fence_dummy"}
  constraints:
    - {locate: till, on: a, score: 50}
    - {locate: scale, on: a, score: 50}
    - {locate: shop, on: a, score: 50}
always:
  - never-active-twice: till
  - never-active-twice: scale
  - never-active-twice: address
  - never-active-twice: door
steps:
  - then:
      - {runs: till, on: a}
      - {runs: shop, on: a}
  - when:
      - resource-options: {resource: till, values: {is-managed: false}}
      - resource-options: {resource: address, values: {is-managed: false}}
      - resource-options: {resource: lamps, values: {is-managed: false}}
      - shuts-down: a
    then:
      - {runs: scale, on: b}
      - never: start till
      - never: start address
  - when:
      - resource-options: {resource: till, values: {is-managed: true}}
      - resource-options: {resource: address, values: {is-managed: true}}
      - resource-options: {resource: lamps, values: {is-managed: true}}
    then:
      - in-order: [fence a, start till on b]
      - in-order: [fence a, start address]
