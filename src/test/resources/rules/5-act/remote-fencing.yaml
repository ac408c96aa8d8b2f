"A remote node is cut off if its connection has failed and no member may try again":
  fires:
    given:
      - Failed: [far, n1]
      - RemoteConnection: [far, far, 60000]
      - Node: {id: far, kind: REMOTE}
      - Placed: [far, "", STOPPED]
    concludes: [{CutOff: far}]
  silent:
    - changed: {Placed: [far, n2, STARTED]}
    - changed: {Node: {kind: GUEST}}
    - with: {RemoteNodeReported: [far, true]}

"A remote node is cut off if the host of its connection is unclean and no member may take over":
  fires:
    given:
      - Unclean: n1
      - Active: [far, n1]
      - RemoteConnection: [far, far]
      - Node: {id: far, kind: REMOTE}
      - Placed: [far, "", STOPPED]
    concludes: [{CutOff: far}]
  silent:
    - changed: {Unclean: n2}
    - changed: {Placed: [far, n2, STARTED]}
    - changed: {Node: {kind: GUEST}}
    - with: {WorkerSession: [far, CONNECTED]}

"A remote node that is cut off must be fenced to stop a managed resource":
  fires:
    given: [{CutOff: far}, {Active: [web, far]}]
    concludes:
      - UnrecoverableRemoteNode: [far, resources are active but connection is unrecoverable, 2000001]
  silent:
    - changed: {Active: [web, n1]}
    - with: {NotOperated: web}

"A remote node that is cut off must be fenced in place of a probe":
  fires:
    given:
      - CutOff: far
      - ClusterOption: [enable-startup-probes, true]
      - StateUnknown: [web, far, true, [web, site]]
    concludes:
      - UnrecoverableRemoteNode: [far, resources are in unknown state and the connection is unrecoverable, 2000002]
  silent:
    - changed: {ClusterOption: [enable-startup-probes, false]}
    - with: {ProbesDisabledOnNode: far}
    - changed: {StateUnknown: {forAllInstances: false}}
    - with: {WorkerSession: [far, ABSENT]}
    - with: {WorkerSession: [far, READY]}
    - with: {ExemptFromProbing: web}
    - with: {BundleReplica: {bundle: box, service: web}}
    - with: {NotProbedOn: [site, far]}
    - with: [{ExclusiveDiscovery: site}, {ExclusiveDiscoveryNode: [site, n1]}]

"A remote node to which no member can connect is fenced once, because it may hang":
  fires:
    given: [{CutOff: far}]
    concludes: [{UnrecoverableRemoteNode: [far, the connection is unrecoverable, 2000000]}]
  silent:
    - with: {Online: far}
    - with: {RemoteNodeReported: [far, true]}
    - with: {WorkerSession: [far, ABSENT]}
    - with: {WorkerSession: [far, READY]}
