scenario: former-reasons
about: Quotes the reasons as `drover why` of release 0.2.0 worded them.
cluster:
  options: {fencing-enabled: false, node-health-strategy: migrate-on-red}
  nodes: [a]
  resources:
    - {primitive: db, agent: "systemd:postgresql", options: {migration-threshold: 2}, operations: {monitor: 10s}}
    - {primitive: web, agent: "systemd:nginx"}
    - {primitive: mail, agent: "systemd:postfix"}
    - {primitive: cache, agent: "systemd:redis"}
    - {primitive: ntp, agent: "systemd:chrony"}
  constraints:
    - {colocate: web, with: db, score: -INFINITY}
    - {locate: mail, on: a, score: -INFINITY, id: away}
    - {locate: cache, on: a, score: -INFINITY, id: cli-ban-cache-on-a}
steps:
  - then:
      - {because: web, says: "web does not run: db, which must be apart, is on a."}
      - {because: mail, says: "the constraint `away` keeps it away from a"}
      - {because: cache, says: it is banned from a by hand}
  - when:
      - fails: {resource: db, operation: monitor, on: a, code: 7}
  - when:
      - fails: {resource: db, operation: monitor, on: a, code: 7}
    then:
      - {because: db, says: "it failed 2 times on a, last because its monitor"}
  - when:
      - reports: {node: a, name: "#health-disk", value: red}
    then:
      - {because: ntp, says: a is in bad health}
