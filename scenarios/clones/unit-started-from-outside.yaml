# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: unit-started-from-outside
about: A clone has all its instances when something starts one more. That one is stopped, although its node comes first.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  defaults: {resource: {x-drover-refuse-foreign-starts: false}}
  resources:
    - {clone: signers, options: {clone-max: 1}, of: {primitive: signer, agent: "systemd:signer"}}
  constraints:
    - {locate: signers, on: b, score: 10}
steps:
  - then:
      - {runs: signers, on: b}
  - when:
      - started-manually: {resource: signer, on: a}
      - time-passes: 2s
    then:
      - happens: stop signer on a
      - never: stop signer on b
      - {runs: signers, on: b}
