"A resource follows the one that it runs in, unless that one provides a node for it":
  fires:
    given: [{RunsInside: [web, box]}]
    concludes:
      - Colocation:
          id: "#inside"
          dependent: web
          primary: box
          nodeAttribute: "#uname"
          score: INFINITY
          influence: true
          pull: INFINITY
          primaryMakesWay: true
          dependentNeedsPrimary: true
  silent:
    - with: {RemoteConnection: [web, web]}
    - with: {RemoteConnection: [box, box]}
    - with: [{RunsInside: [vm, box]}, {RemoteConnection: [vm, vm]}]

"The connection to a guest node follows the guest's machine":
  fires:
    given: [{RemoteConnection: [vm, vm]}, {RunsInside: [vm, machine]}]
    concludes:
      - Colocation:
          id: "#guest"
          dependent: vm
          primary: machine
          nodeAttribute: "#uname"
          score: INFINITY
          influence: true
          pull: INFINITY
          primaryMakesWay: true
          dependentNeedsPrimary: true
  silent:
    - changed: {RunsInside: [web, machine]}
    - with: {BundleReplica: [box, machine, "", vm]}

"The address of a bundle's replica follows its container":
  fires:
    given: [{BundleReplica: [box, box-podman-0, box-ip]}]
    concludes:
      - Colocation:
          id: "#address"
          dependent: box-ip
          primary: box-podman-0
          nodeAttribute: "#uname"
          score: INFINITY
          influence: true
          pull: INFINITY
          primaryMakesWay: true
          dependentNeedsPrimary: true
  silent:
    - changed: {BundleReplica: {address: ""}}

"The connection to a bundle's replica prefers the node of its container":
  fires:
    given: [{BundleReplica: [box, box-podman-0, "", box-0]}]
    concludes:
      - Colocation:
          id: "#replica"
          dependent: box-0
          primary: box-podman-0
          nodeAttribute: "#uname"
          score: 100000
          influence: true
          pull: 1
          primaryMakesWay: true
          dependentNeedsPrimary: false
  silent:
    - changed: {BundleReplica: {connection: ""}}
