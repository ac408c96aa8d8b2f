"If all services are safe to run twice, a running instance is an alternative to one that has failed":
  fires:
    given:
      - MarkedServices: {unmarked: []}
      - Resource: {id: address, kind: PRIMITIVE, outermost: address}
      - Resource: {id: proxies, kind: CLONE, outermost: proxies}
      - Resource: {id: "proxy:1", kind: PRIMITIVE, baseName: proxy, failCountName: proxy, outermost: proxies}
      - ColocationPair: {id: c, dependent: address, primary: proxies, nodeAttribute: "#uname", score: INFINITY}
      - Active: {resource: "proxy:1", node: n2}
      - Online: n2
      - LostInstance: ["proxy:1", n1]
    concludes: [{RunningAlternative: [address, proxy, n1, n2]}]
  silent:
    - with: {Failed: ["proxy:1", n2, true]}
    - with: {UnresolvedCheckFailure: [proxy, n2]}
    - with: {HistorySummary: {resource: "proxy:1", node: n2, starting: true}}
    - changed: {ColocationPair: {score: 100}}
    - changed: {LostInstance: {node: n2}}
    - without: {Online: n2}
    - changed: {MarkedServices: {unmarked: [db]}}

"If all services are safe to run twice, a service prefers the running instances of its clone to one that has failed":
  fires:
    given: [{RunningAlternative: [address, proxy, n1, n2]}]
    concludes: [{ScoreOnNode: [address, n2, 100000, a running instance of proxy]}]
  silent:
    - without: RunningAlternative

"A location of INFINITY is only a slight preference while the instance there is restarted":
  fires:
    given:
      - RunningAlternative: [address, proxy, n1, n2]
      - LocationPreference: {id: move, resource: address, node: n1, score: INFINITY}
    concludes: [{ScoreOnNode: [address, n1, 1, move]}]
  silent:
    - changed: {LocationPreference: {score: 50}}
    - changed: {LocationPreference: {node: n2}}
    - without: RunningAlternative

"If all services are safe to run twice, an instance is lost where it has failed, until one is ready again":
  fires:
    given:
      - MarkedServices: {unmarked: []}
      - Resource: {id: proxies, kind: CLONE, outermost: proxies}
      - Resource: {id: "proxy:1", kind: PRIMITIVE, baseName: proxy, failCountName: proxy, outermost: proxies}
      - Online: n1
      - TotalFailCount: ["proxy:1", n1, 1]
    concludes: [{LostInstance: ["proxy:1", n1]}]
  silent:
    - with: [{Resource: {id: "proxy:0", baseName: proxy, outermost: proxies}}, {Active: {resource: "proxy:0", node: n1}}]
    - changed: {TotalFailCount: {count: 0}}
    - changed: {MarkedServices: {unmarked: [db]}}
