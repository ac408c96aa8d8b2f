"A stranded service does not move to a member on which its examination has failed":
  fires:
    given:
      - StrandedService: [site, web, n1]
      - FailedExamination: {resource: web, node: n2, notice: false, provider: ""}
    concludes: [{UnfitRefuge: [site, n2]}]
  silent:
    - changed: {FailedExamination: {resource: web, node: n2, notice: true, provider: ""}}
    - changed: {FailedExamination: {resource: web, node: n2, notice: false, provider: disk}}

"A stranded service moves only to a healthy instance of the clone that it needs":
  fires:
    given:
      - StrandedService: [address, address, n1]
      - Resource: {id: address, outermost: address}
      - Resource: {id: "proxy:1", baseName: proxy, kind: PRIMITIVE, anonymous: true, outermost: proxies, options: {drover-check.up.tcp: "80"}}
      - ColocationPair: {dependent: address, primary: proxies, score: INFINITY, nodeAttribute: "#uname"}
      - ClientNetworkWorks: [n2, n1, true]
    concludes: [{UnfitRefuge: [address, n2]}]
  silent:
    - with: [{Active: ["proxy:1", n2, STARTED]}, {PassedChecks: [proxy, n2, 0, true]}]

"A stranded service displaces only its own follower, or a service of lower priority":
  fires:
    given:
      - StrandedService: [peer, peer, n1]
      - Resource: {id: peer, outermost: peer}
      - Resource: {id: ctz, kind: PRIMITIVE, outermost: ctz}
      - ColocationPair: {dependent: ctz, primary: peer, score: -INFINITY}
      - Active: [ctz, n2, STARTED]
    concludes: [{UnfitRefuge: [peer, n2]}]
  silent:
    - with: {Priority: [peer, 10]}
    - with:
        - Signer: {resource: peer, outermost: peer}
        - ChainFollower: {signer: peer, resource: ctz, outermost: ctz}

"A stranded signer waits 30 s for its network":
  fires:
    given:
      - StrandedService: [peer, peer, n1]
      - Signer: {resource: peer, outermost: peer}
      - TrueSince: ["#without-client-network", n1, 1000, 29]
      - ClientNetworkWorks: [n2, n1, true]
    concludes: [{UnfitRefuge: [peer, n2]}, {RecheckAt: 1030}]
  silent:
    - changed: {TrueSince: ["#without-client-network", n1, 1000, 30]}
    - without: Signer

"A stranded signer moves only to a member whose follower passes its checks":
  fires:
    given:
      - StrandedService: [peer, peer, n1]
      - Signer: {resource: peer, outermost: peer}
      - ClientNetworkWorks: [n2, n1, true]
    concludes: [{UnfitRefuge: [peer, n2]}]
  silent:
    - with: [{ChainFollower: {signer: peer, resource: ctz, outermost: ctz}}, {PassedChecks: [ctz, n2, 0, true]}]

"A stranded service whose move has failed waits five minutes before the next one":
  fires:
    given:
      - StrandedService: [web, web, n1]
      - TrueSince: ["#without-client-network", n1, 1000, 100]
      - CurrentTime: 1100
      - BecameTrue: ["#evacuated-n1", web, 1002, 1]
      - ClientNetworkWorks: [n2, n1, true]
    concludes: [{UnfitRefuge: [web, n2]}, {RecheckAt: 1302}]
  silent:
    - changed: {CurrentTime: 1302}
    - changed: {BecameTrue: ["#evacuated-n1", web, 990, 1]}
