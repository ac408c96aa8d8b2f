"A service that is safe to run twice avoids a failed instance of its clone while another one runs":
  fires:
    given:
      - Resource: {id: address, kind: PRIMITIVE, outermost: address, options: {x-drover-safe-to-run-twice: "true"}}
      - Resource: {id: proxies, kind: CLONE, outermost: proxies}
      - Resource: {id: "proxy:0", kind: PRIMITIVE, baseName: proxy, outermost: proxies}
      - Resource: {id: "proxy:1", kind: PRIMITIVE, baseName: proxy, outermost: proxies}
      - ColocationPair: {id: c, dependent: address, primary: proxies, nodeAttribute: "#uname", score: INFINITY}
      - Active: {resource: "proxy:1", node: n2}
      - Online: n2
      - TotalFailCount: ["proxy:1", n1, 1]
    concludes: [{ScoreOnNode: [address, n1, -INFINITY, the restart of proxy]}]
  silent:
    - with: {Active: {resource: "proxy:0", node: n1}}
    - with: {Failed: ["proxy:1", n2, true]}
    - with: {HistorySummary: {resource: "proxy:1", node: n2, starting: true}}
    - changed: {ColocationPair: {score: 100}}
    - changed: {TotalFailCount: {count: 0}}
    - without: Online
