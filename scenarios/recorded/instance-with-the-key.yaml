# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: instance-with-the-key
about: One instance of a cloned follower has answered with the validator's key. Only a cleanup lets it start on that node again.
cluster: instance-with-the-key.xml
steps:
  - then:
      - {runs: followers, on: [a]}
  - when:
      - cleaned-up: followers
    then:
      - {runs: followers, on: [a, b]}
