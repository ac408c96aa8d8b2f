"A remote or guest node is probed if its connection is placed on a node":
  fires:
    given: [{ClusterOption: [enable-startup-probes, true]}, {ConnectionPlaced: far}]
    concludes: [{NodeToProbe: far}]
  silent:
    - changed: {ClusterOption: [enable-startup-probes, false]}
    - with: {Unclean: far}
    - with: [{WorkerSession: [far, ABSENT]}, {RemoteConnection: {resource: far, node: far}}, {NotOperated: {resource: far}}]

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

"Connections and fencing devices are probed only on members":
  fires:
    given: [{Node: {id: far, kind: REMOTE}}, {Resource: {id: ipmi, standard: stonith}}]
    concludes: [{NotProbedOn: [ipmi, far]}]
  silent:
    - changed: {Node: {kind: MEMBER}}
    - changed: {Resource: {standard: ocf}}

"Guest nodes are not nested, so none is probed for the machine of a guest node":
  fires:
    given: [{RemoteConnection: [vm, vm]}, {RunsInside: [vm, machine]}, {Node: {id: vm2, kind: GUEST}}]
    concludes: [{NotProbedOn: [machine, vm2]}]
  silent:
    - changed: {Node: {kind: REMOTE}}
    - with: {BundleReplica: [box, machine, "", vm]}

"A resource inside another one is not probed, because it starts and ends with that one":
  fires:
    given: [{RunsInside: [web, box]}]
    concludes: [{ExemptFromProbing: web}]
  silent:
    - with: {RemoteConnection: [web, web]}

"Nothing can be active on a guest node whose machine is not, so starts wait only for the machine's probes":
  fires:
    given: [{RemoteConnection: [vm, vm]}, {RunsInside: [vm, machine]}]
    concludes: [{GuestNodeNotProbed: [vm, machine, false]}]
  silent:
    - with: {Active: [machine, n1]}
