# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: apart-by-site
about: >
  Two resources never run at the same site. If one has to move to the site of the other, it waits until the other has
  stopped there. If the other cannot be stopped, the first one does not start there.
cluster:
  options: {fencing-enabled: false}
  nodes:
    a1: {attributes: {site: a}}
    a2: {attributes: {site: a}}
    b1: {attributes: {site: b}}
    b2: {attributes: {site: b}}
  resources:
    - {primitive: first, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - group: backup
      members:
        - {primitive: ip, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
        - {primitive: second, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
  constraints:
    - {locate: backup, on: b1, score: 10}
    - {locate: backup, on: a2, score: 5}
    - {locate: first, on: a1, score: 10}
    - {locate: first, on: b2, score: 5}
    - {colocate: backup, with: first, score: -INFINITY, node-attribute: site}
always:
  - {never-together: [first, backup], by: site}
  - {at-most: 2, on: b1}
steps:
  - then:
      - {runs: first, on: a1}
      - {runs: backup, on: b1}
  - step: only one site is left
    when:
      - standby: [a1, a2]
    then:
      - in-order: [stop second on b1, start first on b2]
      - {runs: first, on: b2}
      - stopped: backup
  - step: both sites are available again
    when:
      - unstandby: [a1, a2]
    then:
      - {runs: first, on: a1}
      - {runs: backup, on: b1}
  - step: one site is left again, and the backup does not stop
    when:
      - hangs: {resource: second, operation: stop, on: b1}
      - standby: [a1, a2]
    then:
      - never: start first
      - stopped: first
      - {resource: second, is: blocked}
