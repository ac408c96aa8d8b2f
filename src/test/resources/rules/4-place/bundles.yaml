"The scores and colocations of a bundle apply to its containers":
  fires:
    given: [{BundleReplica: {bundle: box, container: box-podman-0}}]
    concludes: [{LeadingMember: [box, box-podman-0]}]
  silent:
    - without: BundleReplica

"The node inside a bundle's container and the bundled instance belong to each other":
  fires:
    given:
      - BundleReplica: {bundle: box, container: box-podman-0, connection: box-0, service: "db:0"}
      - RemoteConnection: [box-0, n1]
    concludes: [{ReservedNode: [n1, "db:0"]}, {ConfinedToNode: ["db:0", n1, belonging to another container]}]
  silent:
    - changed: {BundleReplica: {service: ""}}
    - changed: {RemoteConnection: {resource: other}}
