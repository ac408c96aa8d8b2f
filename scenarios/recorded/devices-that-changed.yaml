# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: devices-that-changed
about: >
  Fencing devices that unfence nodes were replaced, or have new parameters. The nodes on which they run are unfenced again.
cluster: devices-that-changed.xml
steps:
  - then:
      - {because: unfence a, says: Device parameters changed}
      - {because: unfence b, says: changed without a restart}
      - {because: unfence c, says: changed for its monitor}
      - {because: unfence d, says: Device definition changed}
