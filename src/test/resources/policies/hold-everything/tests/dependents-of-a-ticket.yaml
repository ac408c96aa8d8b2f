scenario: dependents-of-a-ticket
about: Held resources stop with the resource that has lost its ticket, however they depend on it.
cluster:
  options: {fencing-enabled: false}
  nodes: [a, b]
  resources:
    - group: shop
      members:
        - {primitive: disk, agent: "ocf:pacemaker:Dummy"}
        - {primitive: store, agent: "ocf:pacemaker:Dummy"}
        - {primitive: web, agent: "ocf:pacemaker:Dummy"}
    - {primitive: beside, agent: "ocf:pacemaker:Dummy"}
    - {primitive: after, agent: "ocf:pacemaker:Dummy"}
    - {primitive: address, agent: "ocf:pacemaker:Dummy"}
    - clone: db
      options: {promotable: true}
      of: {primitive: replica, agent: "ocf:pacemaker:Stateful"}
    - clone: signer
      options: {promotable: true}
      of: {primitive: key, agent: "ocf:pacemaker:Stateful"}
    - clone: caches
      of: {primitive: cache, agent: "ocf:pacemaker:Dummy"}
    - {primitive: vm, agent: "ocf:pacemaker:Dummy", options: {remote-node: guest}}
    - {primitive: inside, agent: "ocf:pacemaker:Dummy"}
  constraints:
    - {ticket: site, resource: store, loss-policy: stop}
    - {ticket: site, resource: vm, loss-policy: stop}
    - {ticket: site, resource: db, role: Promoted, loss-policy: demote}
    - {locate: shop, on: a, score: 100}
    - {locate: db, on: a, score: 100, role: Promoted}
    - {locate: db, on: guest, score: -INFINITY}
    - {locate: signer, on: guest, score: -INFINITY}
    - {locate: after, on: a, score: 100}
    - {locate: inside, on: guest, score: INFINITY}
    - {colocate: beside, with: store, score: INFINITY}
    - {colocate: caches, with: store, score: INFINITY}
    - {colocate: address, with: db, with-role: Promoted, score: INFINITY}
    - {colocate: signer, role: Promoted, with: db, with-role: Promoted, score: INFINITY}
    - {order: [start store, start after]}
  tickets: {site: granted}
steps:
  - then:
      - {runs: shop, on: a}
      - {runs: beside, on: a}
      - {runs: caches, on: a}
      - {runs: after, on: a}
      - {runs: address, on: a}
      - {runs: signer, on: a, role: Promoted}
      - {runs: inside, on: guest}
  - when:
      - ticket: {name: site, is: revoked}
    then:
      - {runs: disk, on: a}
      - stopped: store
      - stopped: web
      - stopped: beside
      - stopped: caches
      - stopped: after
      - stopped: address
      - stopped: vm
      - happens: stop inside on guest
      - {runs: db, on: [a, b], role: Unpromoted}
      - {runs: signer, on: [a, b], role: Unpromoted}
