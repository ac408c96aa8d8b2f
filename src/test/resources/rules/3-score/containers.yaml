"A resource follows the one that it runs in, unless that one provides a node for it":
  fires:
    given: [{RunsInside: [web, box]}]
    concludes:
      - Colocation: ["#inside", web, null, box, null, "#uname", INFINITY, true, INFINITY, true, true]
  silent:
    - with: {RemoteConnection: [web, web]}
    - with: {RemoteConnection: [box, box]}
    - with: [{RunsInside: [vm, box]}, {RemoteConnection: [vm, vm]}]

"The connection to a guest node follows the guest's machine":
  fires:
    given: [{RemoteConnection: [vm, vm]}, {RunsInside: [vm, machine]}]
    concludes:
      - Colocation: ["#guest", vm, null, machine, null, "#uname", INFINITY, true, INFINITY, true, true]
  silent:
    - changed: {RunsInside: [web, machine]}
    - with: {BundleReplica: [box, machine, "", vm]}

"The address of a bundle's replica follows its container":
  fires:
    given: [{BundleReplica: [box, box-podman-0, box-ip]}]
    concludes:
      - Colocation: ["#address", box-ip, null, box-podman-0, null, "#uname", INFINITY, true, INFINITY, true, true]
  silent:
    - changed: {BundleReplica: {address: ""}}

"The connection to a bundle's replica prefers the node of its container":
  fires:
    given: [{BundleReplica: [box, box-podman-0, "", box-0]}]
    concludes:
      - Colocation: ["#replica", box-0, null, box-podman-0, null, "#uname", 100000, true, 1, true, false]
  silent:
    - changed: {BundleReplica: {connection: ""}}
