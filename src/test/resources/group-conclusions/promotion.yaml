scenario: promotion
about: The promoted role follows what rules conclude about the clone, a member of its group, or a dependent.
cluster:
  options: {fencing-enabled: false}
  nodes:
    a: {reports: {master-log: 20, master-db: 20}}
    b: {reports: {master-log: 10, master-db: 10}}
  resources:
    - clone: dbs
      options: {promotable: true}
      of:
        group: store
        members: [{primitive: log, agent: "ocf:pacemaker:Stateful"}, {primitive: db, agent: "ocf:pacemaker:Stateful"}]
    - {primitive: ip, agent: "systemd:ip"}
  constraints:
    - {colocate: ip, with: dbs, with-role: Promoted, score: INFINITY}
steps:
  - then:
      - {runs: dbs, on: a, role: Promoted}
  - when:
      - reports: {node: a, name: avoids, value: dbs}
    then:
      - {runs: dbs, on: b, role: Promoted}
      - {runs: ip, on: b}
      - never: stop dbs
  - when:
      - reports: {node: b, name: avoids, value: dbs}
    then:
      - {runs: dbs, on: a, role: Promoted}
  - when:
      - reports: {node: a, name: avoids, value: none}
      - reports: {node: b, name: avoids, value: none}
    then:
      - never: demote dbs
  - when:
      - reports: {node: a, name: avoids, value: db}
    then:
      - {runs: dbs, on: b, role: Promoted}
      - {runs: ip, on: b}
      - never: stop dbs
  - when:
      - reports: {node: b, name: avoids, value: db}
    then:
      - {runs: dbs, on: a, role: Promoted}
  - when:
      - reports: {node: a, name: avoids, value: none}
      - reports: {node: b, name: avoids, value: none}
    then:
      - never: demote dbs
  - when:
      - reports: {node: a, name: avoids, value: ip}
    then:
      - {runs: dbs, on: b, role: Promoted}
      - {runs: ip, on: b}
      - never: stop dbs
  - when:
      - reports: {node: b, name: avoids, value: ip}
    then:
      - {runs: dbs, on: a, role: Promoted}
  - when:
      - reports: {node: a, name: avoids, value: none}
      - reports: {node: b, name: avoids, value: none}
    then:
      - never: demote dbs
  - when:
      - reports: {node: b, name: ban, value: ip}
      - reports: {node: a, name: avoids, value: dbs}
    then:
      - never: demote dbs
  - when:
      - reports: {node: a, name: avoids, value: none}
      - reports: {node: b, name: ban, value: none}
      - reports: {node: b, name: prefers-promoted, value: db}
    then:
      - {runs: dbs, on: b, role: Promoted}
  - when:
      - reports: {node: a, name: frozen, value: dbs}
      - reports: {node: b, name: prefers-promoted, value: none}
    then:
      - never: demote dbs
  - when:
      - reports: {node: a, name: unpromoted, value: store}
      - reports: {node: a, name: frozen, value: none}
    then:
      - stopped: ip
      - never: stop dbs
  - when:
      - reports: {node: a, name: not-placed, value: dbs}
    then:
      - stopped: dbs
