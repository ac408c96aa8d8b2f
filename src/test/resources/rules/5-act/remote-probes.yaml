"A remote or guest node is probed if its connection is placed on a node":
  fires:
    given: [{ClusterOption: [enable-startup-probes, true]}, {ConnectionPlaced: far}]
    concludes: [{NodeToProbe: far}]
  silent:
    - changed: {ClusterOption: [enable-startup-probes, false]}
    - with: {Unclean: far}

"Nothing is probed on a guest node whose resource discovery is disabled":
  fires:
    given: [{NodeAttribute: [vm, resource-discovery-enabled, "false"]}, {Node: {id: vm, kind: GUEST}}]
    concludes: [{ProbesDisabledOnNode: vm}]
  silent:
    - changed: {NodeAttribute: [vm, resource-discovery-enabled, "true"]}
    - changed: {Node: {kind: MEMBER}}

"With fencing, nothing is probed on a remote node whose resource discovery is disabled":
  fires:
    given:
      - ClusterOption: [fencing-enabled, true]
      - NodeAttribute: [far, resource-discovery-enabled, "false"]
      - Node: {id: far, kind: REMOTE}
    concludes:
      - ProbesDisabledOnNode: far
  silent:
    - changed: {ClusterOption: [fencing-enabled, false]}
    - changed: {NodeAttribute: [far, resource-discovery-enabled, "true"]}

