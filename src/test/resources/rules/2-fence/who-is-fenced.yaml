"The cluster can fence if it has a fencing device or a watchdog":
  fires:
    given: [{Resource: {id: ipmi, standard: stonith}}]
    concludes: [{FencingAvailable: ""}]
  silent:
    - changed: {Resource: {standard: ocf}}

"The cluster can fence if a node resets itself by its watchdog":
  fires:
    given: [{ClusterOption: [fencing-watchdog-timeout, "-1"]}, {SelfFencingNode: [n1, 25000]}]
    concludes: [{FencingAvailable: ""}]
  silent:
    - changed: {ClusterOption: [fencing-watchdog-timeout, "0"]}

"With quorum, or where quorum does not matter, any node can be fenced":
  fires:
    given: [{ClusterOption: [fencing-enabled, true]}, {FencingAvailable: ""}, {QuorumPolicy: ignore}, {Node: n1}]
    concludes: [{CanBeFenced: n1}]
  silent:
    - changed: {ClusterOption: [fencing-enabled, false]}
    - changed: {QuorumPolicy: stop}

"Without quorum, only a node that is still in the membership can be fenced":
  fires:
    given:
      - ClusterOption: [fencing-enabled, true]
      - FencingAvailable: ""
      - QuorumPolicy: stop
      - Node: n1
      - Online: n1
    concludes:
      - CanBeFenced: n1
  silent:
    - changed: {ClusterOption: [fencing-enabled, false]}
    - changed: {QuorumPolicy: ignore}
    - changed: {Online: n2}

"An unclean node is fenced by fencing-action":
  fires:
    given:
      - Unclean: [n1, web failed there, 1, false, 5]
      - CanBeFenced: n1
      - AnyManagedResource: ""
      - ClusterOption: [fencing-action, "off"]
    concludes:
      - Fence: [n1, "off", web failed there, 1, 5]
  silent:
    - changed: {CanBeFenced: n2}
    - without: AnyManagedResource

"Nodes are fenced only while there is a resource to manage":
  fires:
    given: [{Resource: web}]
    concludes: [{AnyManagedResource: ""}]
  silent:
    - with: {MayNotRecover: web}
    - changed: {Resource: {kind: GROUP}}

"If fencing is enabled but not available, every resource stays as it is":
  fires:
    given: [{ClusterOption: [fencing-enabled, true]}, {Resource: web}]
    concludes: [{HeldWithoutFencing: web}]
  silent:
    - changed: {ClusterOption: [fencing-enabled, false]}
    - changed: {Resource: {kind: GROUP}}
    - with: {FencingAvailable: ""}
