"An active resource adds its priority to its node":
  fires:
    given: [{Active: [web, n1, STARTED]}, {Priority: [web, 10]}]
    concludes: [{NodePriorityShare: [n1, web, 10]}]
  silent:
    - changed: {Active: {role: PROMOTED}}
    - changed: {Priority: {value: 0}}
    - changed: {Priority: {resource: other}}
    - with: {Failed: [web, n1, true]}

"A promoted instance adds its priority plus 1 to its node":
  fires:
    given: [{Active: [db, n1, PROMOTED]}, {Priority: [db, 10]}]
    concludes: [{NodePriorityShare: [n1, db, 11]}]
  silent:
    - changed: {Active: {role: UNPROMOTED}}
    - changed: {Priority: {value: 0}}
    - changed: {Priority: {resource: other}}
    - with: {Failed: [db, n1, true]}

"The priority of a member is the sum over its active resources":
  fires:
    given:
      - ClusterOption: [priority-fencing-delay, 15s]
      - Node: {id: n1, kind: MEMBER}
      - NodePriorityShare: [n1, web, 10]
      - NodePriorityShare: [n1, db, 11]
    concludes: [{NodePriority: [n1, 21]}]
  silent:
    - changed: {ClusterOption: {value: 0}}
    - changed: {Node: {kind: REMOTE}}

"The configured members and the online members are counted":
  fires:
    given:
      - ClusterOption: [priority-fencing-delay, 15s]
      - Node: {id: n1, kind: MEMBER}
      - Node: {id: n2, kind: MEMBER}
      - Online: n1
    concludes: [{MemberNodeCount: [2, 1]}]
  silent:
    - changed: {ClusterOption: {value: 0}}

"Without a majority, fencing the lost node with the highest priority waits for priority-fencing-delay":
  fires:
    given:
      - ClusterOption: [priority-fencing-delay, 15s]
      - MemberNodeCount: [2, 1]
      - Unclean: [n1, lost, 0, true]
      - NodePriority: [n1, 10]
      - NodePriority: [n2, 0]
    concludes: [{FencingDelay: [n1, 15]}]
  silent:
    - changed: {MemberNodeCount: {online: 2}}
    - changed: {ClusterOption: {value: 0}}
    - changed: {Unclean: {hasLeft: false}}
    - with: {Online: n1}
    - with: {NodePriority: [n3, 11]}
    - without: {NodePriority: [n2, 0]}
    - with: {ClusterOption: [priority-fencing-power-check, "true"]}

"With priority-fencing-power-check, priority-fencing-delay ends when the lost node is reported off":
  fires:
    given:
      - ClusterOption: [priority-fencing-power-check, "true"]
      - ClusterOption: [priority-fencing-delay, 15s]
      - MemberNodeCount: [2, 1]
      - Unclean: [n1, lost, 0, true]
      - NodePriority: [n1, 10]
      - NodePriority: [n2, 0]
    concludes: [{SkippableFencingDelay: [n1, 15]}]
  silent:
    - changed: {ClusterOption: {name: priority-fencing-power-check, value: "false"}}
    - changed: {ClusterOption: {name: priority-fencing-delay, value: 0}}
    - changed: {MemberNodeCount: {online: 2}}
    - changed: {Unclean: {hasLeft: false}}
    - with: {Online: n1}
    - with: {NodePriority: [n3, 11]}
    - without: {NodePriority: [n2, 0]}

"With priority-fencing-delay, any other lost node is fenced without delay":
  fires:
    given: [{ClusterOption: [priority-fencing-delay, 15s]}, {Unclean: [n1, lost, 0, true]}]
    concludes: [{FencingDelay: [n1, 0]}]
  silent:
    - changed: {ClusterOption: {value: 0}}
    - changed: {Unclean: {hasLeft: false}}
    - with: {FencingDelay: [n1, 15]}
    - with: {SkippableFencingDelay: [n1, 15]}

"A node that left with services running has node-return-timeout to come back before it is fenced":
  fires:
    given: [{ClusterOption: [node-return-timeout, 5s]}, {LeftWithRunningServices: n1}]
    concludes: [{FencingDelay: [n1, 5]}]
  silent:
    - changed: {ClusterOption: {value: 0}}
    - without: {LeftWithRunningServices: n1}

"A pair that has lost a member has no majority, however many worker nodes are online":
  fires:
    given:
      - ClusterOption: [priority-fencing-delay, 15s]
      - NodeAttribute: {node: n1, name: "#vote-needed", value: "true"}
    concludes: [{MemberNodeCount: [2, 1]}]
  silent:
    - without: NodeAttribute
    - without: ClusterOption
