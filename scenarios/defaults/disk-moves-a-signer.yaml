# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: disk-moves-a-signer
about: A disk that is tied to a signer is no sidecar.
cluster:
  nodes: [a, b]
  witnesses: [w]
  resources:
    - group: validator
      members:
        - {primitive: address, agent: "ocf:heartbeat:IPaddr2", parameters: {ip: 192.0.2.10}}
        - {primitive: signer, agent: "systemd:validator", options: {x-drover-other-signer-exit-codes: "78"}}
    - {primitive: archive, agent: "ocf:heartbeat:Filesystem", parameters: {device: /dev/sdb1, directory: /archive, fstype: ext4}}
    - {primitive: power, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "a,b"}}
  constraints:
    - {locate: validator, on: a, score: 1}
    - {colocate: archive, with: validator, score: INFINITY}
steps:
  - then: [{runs: signer, on: a}]
  - when:
      - fails: {resource: archive, operation: start, on: a}
      - dies: archive
      - time-passes: 20s
    then: [{runs: signer, on: b}, {runs: archive, on: b}]
