scenario: group
about: A hold, ban or preference acts on the whole group, whether it names the group or its last member.
cluster:
  options: {fencing-enabled: false}
  defaults: {resource: {resource-stickiness: 100}}
  nodes: [a, b]
  resources:
    - {group: site, members: [{primitive: ip, agent: "systemd:ip"}, {primitive: web, agent: "systemd:web"}]}
steps:
  - then:
      - {runs: site, on: a}
  - when:
      - reports: {node: a, name: avoids, value: web}
    then:
      - {runs: site, on: b}
  - when:
      - reports: {node: a, name: avoids, value: none}
      - reports: {node: b, name: avoids, value: site}
    then:
      - {runs: site, on: a}
  - when:
      - reports: {node: b, name: avoids, value: none}
    then:
      - never: stop site
  - when:
      - reports: {node: a, name: ban, value: web}
    then:
      - {runs: site, on: b}
  - when:
      - reports: {node: a, name: ban, value: none}
      - reports: {node: b, name: ban, value: site}
    then:
      - {runs: site, on: a}
  - when:
      - reports: {node: b, name: ban, value: none}
    then:
      - never: stop site
  - when:
      - reports: {node: a, name: ban-until, value: web}
    then:
      - {runs: site, on: b}
  - when:
      - reports: {node: a, name: ban-until, value: none}
      - reports: {node: b, name: ban-until, value: site}
    then:
      - {runs: site, on: a}
  - when:
      - reports: {node: b, name: ban-until, value: none}
    then:
      - never: stop site
  - when:
      - reports: {node: b, name: prefers, value: web}
    then:
      - {runs: site, on: b}
  - when:
      - reports: {node: b, name: prefers, value: none}
      - reports: {node: a, name: prefers, value: site}
    then:
      - {runs: site, on: a}
  - when:
      - reports: {node: a, name: stays, value: web}
      - reports: {node: a, name: ban, value: ip}
    then:
      - never: stop site
  - when:
      - reports: {node: a, name: stays, value: site}
    then:
      - never: stop site
  - when:
      - reports: {node: a, name: ban, value: none}
      - reports: {node: a, name: stays, value: none}
    then:
      - never: stop site
  - when:
      - reports: {node: a, name: prefers, value: none}
      - reports: {node: a, name: opt-in, value: site}
    then:
      - stopped: site
  - when:
      - reports: {node: a, name: opt-in, value: none}
      - reports: {node: a, name: not-placed, value: site}
    then:
      - stopped: site
  - when:
      - reports: {node: a, name: stopped, value: site}
      - reports: {node: a, name: not-placed, value: none}
    then:
      - never: start site
  - when:
      - reports: {node: a, name: no-start, value: site}
      - reports: {node: a, name: stopped, value: none}
    then:
      - never: start site
  - when:
      - reports: {node: a, name: waits, value: site}
      - reports: {node: a, name: no-start, value: none}
    then:
      - never: start site
  - when:
      - reports: {node: a, name: waits, value: none}
    then:
      - {runs: site, on: a}
