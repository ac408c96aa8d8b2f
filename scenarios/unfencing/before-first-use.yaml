# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: before-first-use
about: >
  If a device unfences nodes, each node is unfenced before it runs any resource. A node is unfenced again after it was
  fenced, and after the parameters of the device have changed.
cluster:
  nodes: [a, b, c]
  resources:
    - primitive: fabric
      agent: "stonith:fence_scsi"
      options: {provides: unfencing}
      parameters: {devices: /dev/sda}
      operations: {monitor: 60s}
    - {primitive: disk, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
  constraints:
    - {locate: disk, on: b, score: 10}
    - {locate: fabric, on: a, score: 10}
always:
  - never-active-twice: disk
steps:
  - then:
      - {runs: disk, on: b}
      - in-order: [unfence b, start disk on b]
      - in-order: [unfence a, start fabric on a]
      - {because: unfence b, says: required by fabric monitor}
  - step: the device has changed
    when:
      - reports: {node: b, name: "#digests-all", value: "fabric:fence_scsi:00000000000000000000000000000000,"}
      - reports: {node: b, name: "#digests-secure", value: "fabric:fence_scsi:00000000000000000000000000000000,"}
    then:
      - in-order: [stop disk on b, unfence b, start disk on b]
      - never: fence c
