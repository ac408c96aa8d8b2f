# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: probed-under-another-number
about: >
  An old cluster probed each instance number of an anonymous clone. The unused number keeps its probe with former parameters.
  That is no reason to restart the instance, which was started with the current ones.
cluster: probed-under-another-number.xml
steps:
  - then:
      - {runs: caches, on: a}
      - never: stop cache
