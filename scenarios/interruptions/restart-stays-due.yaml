# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: restart-stays-due
about: >
  A resource that must restart because of an order does so, although probes delay its stop and the leader changes.
cluster:
  options: {fencing-enabled: false}
  defaults: {resource: {resource-stickiness: 100}}
  nodes: [a, b]
  resources:
    - {clone: caches, of: {primitive: cache, agent: "systemd:cache"}}
    - {clone: proxies, of: {primitive: proxy, agent: "systemd:proxy"}}
    - group: site
      members: [{primitive: app, agent: "systemd:app"}, {primitive: web, agent: "systemd:web"}]
    - {clone: dbs, options: {promotable: true}, of: {primitive: db, agent: "ocf:pacemaker:Stateful"}}
    - {primitive: report, agent: "systemd:report"}
    - {primitive: keys, agent: "systemd:keys"}
  constraints:
    - {order: [caches, proxies]}
    - {order: [keys, site]}
    - {locate: site, on: a, score: 50}
    - {locate: report, on: a, score: 50}
    - {locate: keys, on: a, score: 50}
witnesses: [arbiter]
steps:
  - when:
      - loses-power: b
      - reports: {node: a, name: master-db, value: 10}
    then:
      - {runs: [caches, proxies, site, report], on: a}
  - step: a clone gains an instance on a node that is probed first
    when:
      - hangs: {resource: proxy, operation: probe, on: b, times: 1}
      - comes-up: b
      - during: {action: start cache on b, event: {leader: changes}}
    then:
      - in-order: [stop proxy on a, start cache on b, start proxy on a]
  - step: the provider of a group is found stopped
    when:
      - dies: keys
      - cleaned-up: keys
      - during: {action: stop web, event: {leader: changes}}
    then:
      - in-order: [stop web on a, stop app on a, start keys, start app on a, start web on a]
  - when:
      - reports: {node: a, name: master-db, value: -1}
    then:
      - happens: demote db on a
  - step: a new provider is promoted while a probe delays the stop
    when:
      - add-constraint: {order: [promote dbs, start report]}
      - reports: {node: a, name: master-db, value: 10}
      - hangs: {resource: report, operation: probe, on: b, times: 1}
      - cleaned-up: {resource: report, on: b}
      - during: {action: promote db on a, event: {leader: changes}}
    then:
      - in-order: [stop report on a, promote db on a, start report on a]
