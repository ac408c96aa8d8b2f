"A resource that must wait does not yet displace one that avoids it":
  fires:
    given:
      - WaitsForRole: [peer, n1, STARTED, a fencing]
      - Part: [peer, Peer]
      - AntiColocation: {first: citizen, next: Peer}
      - Part: [citizen, citizen]
      - Active: [citizen, n1, STARTED]
    concludes:
      - DeferredDisplacement: [Peer, STARTED, citizen, n1, a fencing]
  silent:
    - changed: {Active: {node: n2}}
    - with: {Active: [peer, n1, STARTED]}
    - with: {Placed: [peer, n2, STARTED]}
    - changed: {WaitsForRole: {role: PROMOTED}}
