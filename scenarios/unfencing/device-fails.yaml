# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: device-fails
about: >
  Nothing that needs unfencing starts on a node while the device that unfences it fails or hangs, even if another device
  works.
cluster:
  nodes: [a, b]
  resources:
    - {primitive: fabric, agent: "stonith:fence_scsi", options: {provides: unfencing}}
    - {primitive: power, agent: "stonith:fence_xvm"}
    - {primitive: disk, agent: "ocf:pacemaker:Dummy"}
steps:
  - when:
      - fence-device-fails: fabric
    then:
      - never: start disk
  - when:
      - fence-device-hangs: fabric
      - time-passes: 10min
    then:
      - never: start disk
  - when:
      - fence-device-repaired: fabric
      - time-passes: 20min
    then:
      - in-order: [unfence a, start disk]
