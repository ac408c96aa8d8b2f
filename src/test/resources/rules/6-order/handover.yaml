"A signer waits until its node holds a block that is newer than all it may have signed elsewhere":
  fires:
    given:
      - Signer: [peer, Peer, STARTED, 5000]
      - Placed: [peer, n1, STARTED, peer]
      - RoleDue: [peer, STARTED]
    concludes:
      - AwaitsHandover: [peer, n1]
  silent:
    - with: {MaySign: [peer, n1]}
    - changed: {Signer: {role: PROMOTED}}

"A signer that waits for its handover is not started or promoted":
  fires:
    given:
      - AwaitsHandover: [peer, n1]
      - Signer: [peer, Peer, STARTED, 5000]
      - Placed: [peer, n1, STARTED, peer]
    concludes:
      - WaitsForRole: [peer, n1, STARTED, the handover]
      - RoleBlocked: [peer, STARTED, {kind: NOT_ALLOWED, subject: the handover}]
  silent:
    - changed: {Placed: {node: n2}}

"A follower that avoids its signer runs on the node on which the signer waits":
  fires:
    given:
      - AwaitsHandover: [peer, n1]
      - Signer: [peer, Peer, STARTED, 5000]
      - ChainFollower: [peer, citizen, citizen]
      - Resource: citizen
      - Resource: Peer
      - AntiColocation: {first: citizen, next: Peer}
    concludes:
      - DeferredDisplacement: [Peer, STARTED, citizen, n1, the handover]
  silent:
    - changed: {AntiColocation: {next: other}}
    - changed: {Signer: {role: PROMOTED}}

"A resource that must run with a waiting signer does not displace the signer's follower either":
  fires:
    given:
      - AwaitsHandover: [peer, n1]
      - Signer: [peer, Peer, STARTED, 5000]
      - ChainFollower: [peer, citizen, citizen]
      - Resource: citizen
      - AntiColocation: {first: citizen, next: ip}
      - Part: [ip, ip, false, n1]
      - ColocationPair: {dependent: ip, primary: Peer, score: INFINITY}
    concludes:
      - DeferredDisplacement: [ip, STARTED, citizen, n1, the handover]
  silent:
    - changed: {ColocationPair: {score: 100}}
    - changed: {ColocationPair: {primary: other}}
