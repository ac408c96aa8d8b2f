"A signer may sign at once on the node that signed last":
  fires:
    given:
      - HandoverState: {resource: peer, node: n1, signedLast: true}
    concludes:
      - MaySign: [peer, n1]
  silent:
    - changed: {HandoverState: {signedLast: false}}

"A signer may sign on a node that holds a block made after its end on all other nodes, plus the margin":
  fires:
    given:
      - Signer: [peer, Peer, STARTED, 5000]
      - HandoverState: {resource: peer, node: n1, awaitedTimeMs: 9000, blockTimeMs: 9001}
    concludes:
      - MaySign: [peer, n1]
  silent:
    - changed: {HandoverState: {blockTimeMs: 9000}}
    - changed: {HandoverState: {claimedElsewhere: true}}
    - changed: {Signer: {marginMs: 0}}

"A signer may sign on the node for which an operator has ended its wait":
  fires:
    given:
      - HandoverState: {resource: peer, node: n1, skipped: true}
    concludes:
      - MaySign: [peer, n1]
  silent:
    - changed: {HandoverState: {skipped: false}}

"A signer prefers the node that signed last":
  fires:
    given:
      - Signer: [peer, Peer, STARTED, 5000]
      - HandoverState: {resource: peer, node: n1, signedLast: true}
    concludes:
      - PrefersNode: [Peer, n1, 100000, its last signatures]
  silent:
    - changed: {HandoverState: {signedLast: false}}

"A signer prefers the node on which it signs":
  fires:
    given:
      - Signer: [peer, Peer, PROMOTED, 5000]
      - Resource: peer
      - Active: [peer, n1, PROMOTED]
    concludes:
      - PrefersNode: [Peer, n1, 100000, its last signatures]
  silent:
    - changed: {Active: {role: UNPROMOTED}}

"A signer prefers the nodes on which it need not wait":
  fires:
    given:
      - Signer: [peer, Peer, STARTED, 5000]
      - MaySign: [peer, n1]
    concludes:
      - PrefersNode: [Peer, n1, 40000, a completed handover]
  silent:
    - changed: {MaySign: {resource: other}}

"A signer that must wait prefers the nodes on which its follower runs":
  fires:
    given:
      - Signer: [peer, Peer, STARTED, 5000]
      - ChainFollower: [peer, citizen, citizen]
      - Resource: citizen
      - Active: [citizen, n1, STARTED]
    concludes:
      - PrefersNode: [Peer, n1, 20000, its follower]
  silent:
    - with: {MaySign: [peer, n1]}
    - changed: {Signer: {outermost: citizen}}

"A move does not take a signer from the node that signed last to one from which its follower is banned":
  fires:
    given:
      - Signer: [peer, peer, STARTED, 5000]
      - ChainFollower: [peer, citizen, citizen]
      - Resource: peer
      - Resource: citizen
      - LocationPreference: {id: move, resource: peer, node: n2, score: INFINITY}
      - HandoverState: {resource: peer, node: n1, signedLast: true}
      - HandoverState: {resource: peer, node: n2}
      - Usable: n1
      - Ban: [citizen, n2, migration-threshold]
    concludes:
      - Ban: [peer, n2, its follower being banned there]
  silent:
    - with: {MaySign: [peer, n2]}
    - with: {Ban: [peer, n1, migration-threshold]}
    - with: {ScoreOnNode: [peer, n1, -INFINITY, cli-ban]}
    - changed: {Usable: {node: n2}}
    - changed: {Ban: {node: n1}}
    - changed: {LocationPreference: {score: 100}}
    - changed: {LocationPreference: {id: amended--primary-peer-on-n2}}
    - changed: {Signer: {role: PROMOTED}}

"A follower that avoids its signer does not push it to another node":
  fires:
    given:
      - Signer: [peer, Peer, STARTED, 5000]
      - ChainFollower: [peer, citizen, citizen]
      - Resource: citizen
      - ColocationPair: {id: c, dependent: citizen, primary: Peer, score: -INFINITY, influence: false}
    concludes:
      - Colocation: {id: c, dependent: citizen, primary: Peer, score: -INFINITY, pull: 0, primaryMakesWay: false}
  silent:
    - changed: {ColocationPair: {score: INFINITY}}
    - changed: {ColocationPair: {primary: other}}

"An instance whose handover is overdue is no readier for promotion than one whose checks have not passed":
  fires:
    given:
      - Signer: [peer, Peer, PROMOTED, 5000]
      - CurrentTime: 69
      - HandoverState: {resource: peer, node: n1, awaitedTimeMs: 9000}
      - MaySign: [peer, n2]
    concludes:
      - LimitedReadiness: [peer, n1, UNCHECKED, an overdue handover]
  silent:
    - changed: {CurrentTime: 68}
    - with: {MaySign: [peer, n1]}
    - with: {PromotionScoreOnNode: [Peer, n1, INFINITY]}
    - changed: {HandoverState: {claimedElsewhere: true}}

"The cluster decides again when a handover becomes overdue":
  fires:
    given:
      - HandoverState: {resource: peer, node: n1, awaitedTimeMs: 9000}
    concludes:
      - RecheckAt: [69]
  silent:
    - changed: {HandoverState: {claimedElsewhere: true}}
    - with: {MaySign: [peer, n1]}

"A signer keeps waiting while the cloned follower on the node that signed last is over a minute behind":
  fires:
    given:
      - Signer: [peer, Peer, STARTED, 5000]
      - ChainFollower: [peer, beacon, followers]
      - CloneOptions: {resource: followers}
      - HandoverState: {resource: peer, node: n2, awaitedTimeMs: 90000, blockTimeMs: 70000}
      - HandoverState: {resource: peer, node: n1, signedLast: true}
      - CurrentTime: {seconds: 149}
    concludes:
      - PrefersNode: [Peer, n2, 150000, its newer blocks]
  silent:
    - changed: {CurrentTime: {seconds: 150}}
    - changed: {CloneOptions: {resource: others}}

"A failed signer leaves a node whose cloned follower is over a minute behind":
  fires:
    given:
      - Signer: [peer, Peer, STARTED, 5000]
      - ChainFollower: [peer, beacon, followers]
      - CloneOptions: {resource: followers}
      - Failed: [peer, n1, true]
      - HandoverState: {resource: peer, node: n1, signedLast: true, blockTimeMs: 1000}
      - HandoverState: {resource: peer, node: n2, claimedElsewhere: true, blockTimeMs: 61001}
    concludes:
      - PrefersNode: [Peer, n2, 150000, its newer blocks]
  silent:
    - changed: {Failed: {mustStop: false}}
    - changed: {Failed: {node: n2}}
    - changed: {HandoverState: {node: n1, blockTimeMs: 1001}}
    - changed: {HandoverState: {node: n1, blockTimeMs: 0}}
    - changed: {CloneOptions: {resource: others}}

"An instance that has the key of the validator without being its signer is banned from its node until a cleanup":
  fires:
    given:
      - InstanceHasKey: [follower, n2]
      - Resource: {id: "follower:0", baseName: follower, outermost: followers}
    concludes:
      - Ban: [followers, n2, "its use of the validator's key"]
  silent:
    - changed: {InstanceHasKey: {resource: other}}
