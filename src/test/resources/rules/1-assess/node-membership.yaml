"A node that asked to leave is shutting down":
  fires:
    given: [{Node: n1}, {NodeAttribute: [n1, shutdown, 1700000000]}]
    concludes: [{ShutdownRequested: n1}]
  silent:
    - changed: {NodeAttribute: [n1, shutdown, 0]}
    - changed: {NodeAttribute: [n1, standby]}
    - changed: {Node: {kind: REMOTE}}

"A leaving node is online as long as it answers":
  fires:
    given:
      - ClusterOption: [fencing-enabled, true]
      - ShutdownRequested: n1
      - NodeMembership: {node: n1, memberSince: 100, onlineSince: 101, expected: member}
    concludes:
      - Online: n1
  silent:
    - changed: {ClusterOption: [fencing-enabled, false]}
    - changed: {NodeMembership: {memberSince: 0}}
    - changed: {NodeMembership: {onlineSince: 0}}

"A node that is lost while it is leaving is suspect if no leader can be elected without its vote":
  fires:
    given:
      - ClusterOption: [fencing-enabled, true]
      - ShutdownRequested: n1
      - NodeMembership: {node: n1, onlineSince: 1, join: member, expected: member}
      - NodeAttribute: [n1, "#vote-needed", true]
    concludes:
      - Suspected: [n1, "peer was lost before it had left, and its vote is needed", true]
  silent:
    - changed: {ClusterOption: [fencing-enabled, false]}
    - changed: {NodeMembership: {memberSince: 100}}
    - changed: {NodeMembership: {expected: down}}
    - changed: {NodeAttribute: [n1, "#vote-needed", false]}

"Without fencing, a joined member that answers is online":
  fires:
    given:
      - ClusterOption: [fencing-enabled, false]
      - NodeMembership: {node: n1, memberSince: 100, onlineSince: 101, join: member}
    concludes:
      - Online: n1
  silent:
    - changed: {ClusterOption: [fencing-enabled, true]}
    - changed: {NodeMembership: {memberSince: 0}}
    - changed: {NodeMembership: {onlineSince: 0}}
    - changed: {NodeMembership: {join: pending}}

"Without fencing, a member that should be up and does not answer is suspect":
  fires:
    given:
      - ClusterOption: [fencing-enabled, false]
      - NodeMembership: {node: n1, memberSince: 100, expected: member}
    concludes:
      - Suspected: [n1, its daemon should be running but does not answer, false]
  silent:
    - changed: {ClusterOption: [fencing-enabled, true]}
    - changed: {NodeMembership: {memberSince: 0}}
    - changed: {NodeMembership: {onlineSince: 101}}
    - changed: {NodeMembership: {expected: down}}
    - with: {ShutdownRequested: n1}

"With fencing, every member counts as online, even before it has joined":
  fires:
    given:
      - ClusterOption: [fencing-enabled, true]
      - NodeMembership: {node: n1, memberSince: 100}
    concludes:
      - Online: n1
  silent:
    - changed: {ClusterOption: [fencing-enabled, false]}
    - changed: {NodeMembership: {memberSince: 0}}
    - with: {ShutdownRequested: n1}

"A node that was never a member of the cluster is suspect":
  fires:
    given:
      - ClusterOption: [fencing-enabled, true]
      - NodeMembership: {node: n1, memberSince: -1}
    concludes:
      - Suspected: [n1, peer has not been seen by the cluster, false]
  silent:
    - changed: {ClusterOption: [fencing-enabled, false]}
    - changed: {NodeMembership: {memberSince: 0}}
    - with: {ShutdownRequested: n1}

"A node that was refused membership is suspect":
  fires:
    given:
      - ClusterOption: [fencing-enabled, true]
      - NodeMembership: {node: n1, memberSince: 100, join: banned}
    concludes:
      - Suspected: [n1, peer failed Pacemaker membership criteria, false]
  silent:
    - changed: {ClusterOption: [fencing-enabled, false]}
    - changed: {NodeMembership: {memberSince: -1}}
    - changed: {NodeMembership: {join: member}}
    - with: {ShutdownRequested: n1}

"A node that an operator wants fenced is suspect until it is down":
  fires:
    given:
      - ClusterOption: [fencing-enabled, true]
      - NodeMembership: {node: n1, memberSince: 0, join: member}
      - TerminationRequested: n1
    concludes:
      - Suspected: [n1, fencing was requested, false]
  silent:
    - changed: {ClusterOption: [fencing-enabled, false]}
    - changed: {NodeMembership: {memberSince: -1}}
    - changed: {NodeMembership: {join: down}}
    - changed: {NodeMembership: {join: banned}}
    - with: {ShutdownRequested: n1}

"A node that left the cluster unexpectedly is suspect":
  fires:
    given:
      - ClusterOption: [fencing-enabled, true]
      - NodeMembership: {node: n1, memberSince: 0, expected: member}
    concludes:
      - Suspected: [n1, peer is no longer part of the cluster, true]
  silent:
    - changed: {ClusterOption: [fencing-enabled, false]}
    - changed: {NodeMembership: {memberSince: 100}}
    - changed: {NodeMembership: {join: banned}}
    - changed: {NodeMembership: {expected: down}}
    - with: {TerminationRequested: n1}
    - with: {ShutdownRequested: n1}

"A member whose daemon does not answer is suspect":
  fires:
    given:
      - ClusterOption: [fencing-enabled, true]
      - NodeMembership: {node: n1, memberSince: 100, expected: member}
    concludes:
      - Suspected: [n1, peer process is no longer available, false]
  silent:
    - changed: {ClusterOption: [fencing-enabled, false]}
    - changed: {NodeMembership: {memberSince: 0}}
    - changed: {NodeMembership: {onlineSince: 101}}
    - changed: {NodeMembership: {join: banned}}
    - changed: {NodeMembership: {expected: down}}
    - with: {TerminationRequested: n1}
    - with: {ShutdownRequested: n1}

"A member with an unknown join state is suspect":
  fires:
    given:
      - ClusterOption: [fencing-enabled, true]
      - NodeMembership: {node: n1, memberSince: 100, onlineSince: 101, join: confused, expected: member}
    concludes:
      - Suspected: [n1, its join state is not recognized, false]
  silent:
    - changed: {ClusterOption: [fencing-enabled, false]}
    - changed: {NodeMembership: {memberSince: 0}}
    - changed: {NodeMembership: {onlineSince: 0}}
    - changed: {NodeMembership: {expected: down}}
    - changed: {NodeMembership: {join: banned}}
    - changed: {NodeMembership: {join: member}}
    - changed: {NodeMembership: {join: pending}}
    - changed: {NodeMembership: {join: down}}
    - with: {TerminationRequested: n1}
    - with: {ShutdownRequested: n1}

"An operator requests the fencing of a node with its terminate attribute":
  fires:
    given: [{NodeAttribute: [n1, terminate, true]}]
    concludes: [{TerminationRequested: n1}]
  silent:
    - changed: {NodeAttribute: [n1, terminate, false]}
    - changed: {NodeAttribute: [n1, standby, true]}
