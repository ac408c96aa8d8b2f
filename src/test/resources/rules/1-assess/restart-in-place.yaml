"Until the other member of its pair is fenced, a member restarts in place what it ran":
  fires:
    given: [{NodeAttribute: [n1, "#restarts-in-place", "vip web"]}, {Resource: web}]
    concludes: [{RestartsInPlace: [web, n1]}]
  silent:
    - changed: {NodeAttribute: {value: "vip webmail"}}
    - changed: {NodeAttribute: {name: services}}
    - changed: {Resource: {kind: GROUP}}

"A member that restarts in place treats all other nodes as in maintenance":
  fires:
    given: [{NodeAttribute: [n1, "#restarts-in-place", web]}, {Node: n2}]
    concludes: [{InMaintenance: n2}]
  silent:
    - changed: {NodeAttribute: {node: n2}}
    - changed: {NodeAttribute: {name: services}}
