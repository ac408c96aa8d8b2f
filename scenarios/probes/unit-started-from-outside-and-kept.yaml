# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: unit-started-from-outside-and-kept
about: >
  The cluster does not simply stop the second copy of a unit if the operator has asked for something else, with
  multiple-active, discovery, is-managed or maintenance.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  defaults: {resource: {x-drover-refuse-foreign-starts: false}}
  resources:
    - {primitive: blocked, agent: "systemd:blocked", options: {multiple-active: block}}
    - {primitive: restarted, agent: "systemd:restarted", options: {multiple-active: stop_start}}
    - {primitive: hidden, agent: "systemd:hidden"}
    - {primitive: exclusive, agent: "systemd:exclusive"}
    - {primitive: plain, agent: "systemd:plain"}
  constraints:
    - {locate: blocked, on: a, score: 100}
    - {locate: restarted, on: a, score: 100}
    - {locate: hidden, on: a, score: 100}
    - {locate: exclusive, on: a, score: 100}
    - {locate: plain, on: a, score: 100}
steps:
  - when:
      - add-constraint: {locate: hidden, on: b, score: -INFINITY, discovery: never}
      - add-constraint: {locate: exclusive, on: a, score: 1, discovery: exclusive}
    then:
      - {runs: hidden, on: a}
      - {runs: exclusive, on: a}
  - when:
      - started-manually: {resource: [hidden, exclusive], on: b}
      - time-passes: 2s
    then:
      - happens: nothing
      - unnoticed: [hidden, exclusive]
  - when:
      - started-manually: {resource: blocked, on: b}
      - time-passes: 2s
    then:
      - {resource: blocked, is: blocked}
      - never: stop blocked
  - when:
      - started-manually: {resource: restarted, on: b}
      - time-passes: 2s
    then:
      - in-order: [stop restarted on a, start restarted on a]
      - {runs: restarted, on: a}
  - when:
      - resource-options: {resource: plain, values: {is-managed: false}}
    then:
      - {runs: plain, on: a}
  - when:
      - started-manually: {resource: plain, on: b}
      - time-passes: 2s
    then:
      - happens: nothing
  - step: once the resource is managed again, a probe finds the copy
    when:
      - resource-options: {resource: plain, values: {is-managed: true}}
    then:
      - {runs: plain, on: a}
