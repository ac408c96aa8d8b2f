"A signer whose wait is overdue may take its follower to another node":
  fires:
    given:
      - Signer: [peer, Peer, STARTED, 5000]
      - ChainFollower: [peer, citizen, citizen]
      - TriedFollower: {resource: peer, node: n1, current: true, finished: true}
      - HandoverState: {resource: peer, node: n1, awaitedTimeMs: 40000}
      - CurrentTime: {seconds: 100}
      - Usable: n2
    concludes:
      - MayWaitOn: [peer, Peer, n2]
  silent:
    - changed: {CurrentTime: {seconds: 99}}
    - changed: {TriedFollower: {finished: false}}
    - changed: {TriedFollower: {current: false}}
    - changed: {HandoverState: {claimedElsewhere: true}}
    - changed: {Signer: {role: PROMOTED}}
    - changed: {Usable: n1}
    - with: {CloneOptions: {resource: citizen}}
    - with: {MaySign: [peer, n1]}
    - with: {MaySign: [peer, n2]}
    - with: [{Resource: citizen}, {ScoreOnNode: {resource: citizen, node: n2, score: -INFINITY}}]

"A signer whose wait is overdue prefers the nodes that it has not tried":
  fires:
    given:
      - MayWaitOn: [peer, Peer, n2]
    concludes:
      - PrefersNode: [Peer, n2, 35000, an overdue handover]
  silent:
    - with: {TriedFollower: {resource: peer, node: n2}}

"A signer whose wait is overdue returns to a node that has received blocks while this one does not, or else newer ones":
  fires:
    given:
      - MayWaitOn: [peer, Peer, n2]
      - TriedFollower: {resource: peer, node: n1, current: true, blockTimeMs: 5000}
      - TriedFollower: {resource: peer, node: n2, blockTimeMs: 5001}
    concludes:
      - PrefersNode: [Peer, n2, 30000, an overdue handover]
  silent:
    - changed: {TriedFollower: {node: n2, blockTimeMs: 5000}}
    - changed: {TriedFollower: {node: n1, advancing: true}}

"A signer whose wait has stalled at the same block on two nodes returns to the one that had it last":
  fires:
    given:
      - MayWaitOn: [peer, Peer, n2]
      - TriedFollower: {resource: peer, node: n1, current: true, blockTimeMs: 5000}
      - TriedFollower: {resource: peer, node: n2, blockTimeMs: 5000, hadSigner: true}
    concludes:
      - PrefersNode: [Peer, n2, 28000, an overdue handover]
  silent:
    - changed: {TriedFollower: {node: n2, blockTimeMs: 4999}}
    - changed: {TriedFollower: {node: n2, hadSigner: false}}
    - changed: {TriedFollower: {node: n1, advancing: true}}

"A signer that has taken its wait to another node stays there while its follower does not run there":
  fires:
    given:
      - Signer: [peer, Peer, STARTED, 5000]
      - ChainFollower: [peer, citizen, citizen]
      - TriedFollower: {resource: peer, node: n1}
      - TriedFollower: {resource: peer, node: n2, current: true}
    concludes:
      - PrefersNode: [Peer, n2, 25000, an overdue handover]
  silent:
    - with: [{Resource: citizen}, {Active: [citizen, n2, STARTED]}]
    - with: {MaySign: [peer, n2]}
    - with: {CloneOptions: {resource: citizen}}
