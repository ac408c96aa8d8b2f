"A service on a usable and healthy node can wait for the checks of another node":
  fires:
    given:
      - Resource: {id: proxy, kind: PRIMITIVE, outermost: proxy, options: {drover-check.up.tcp: "80"}}
      - Resource: {id: web, kind: PRIMITIVE, outermost: web}
      - Active: [web, n1, STARTED]
      - Usable: n1
    concludes: [{CanAwaitChecks: [web, n1]}]
  silent:
    - with: {HealthColour: [n1, red]}
    - with: {ColocationPair: {dependent: web, primary: dbs, primaryRole: PROMOTED}}
    - with:
        - ColocationPair: {dependent: web, primary: proxy}
        - ColocationPair: {dependent: proxy, primary: dbs, primaryRole: PROMOTED}

"A running service avoids a node whose own checks have no result yet":
  fires:
    given:
      - CanAwaitChecks: [web, n1]
      - Resource: {id: web}
      - HealthAttributeScore: [n1, "#health-api", 0]
      - Resource: {id: "check:0", standard: check, outermost: checks, options: {drover-check.api.tcp: "80"}}
      - Usable: n2
    concludes: [{AvoidsNode: [web, n2, the wait for the checks of the node]}]
  silent:
    - with: {NodeAttribute: [n2, "#health-api", green]}
    - changed: {HealthAttributeScore: [n1, "#health-cpu", 0]}
    - with: {LocationPreference: [ban, checks, n2, -INFINITY]}
    - with: {ClusterOption: [symmetric-cluster, "false"]}

"A running service avoids a node where the instance that it needs has not passed its checks":
  fires:
    given:
      - CanAwaitChecks: [web, n1]
      - Resource: {id: web, outermost: web}
      - ColocationPair: {dependent: web, primary: proxies, nodeAttribute: "#uname", score: INFINITY}
      - Resource: {id: "proxy:1", baseName: proxy, kind: PRIMITIVE, outermost: proxies, anonymous: true, options: {drover-check.up.tcp: "80"}}
      - PassedChecks: [proxy, n1, 100, true]
      - Usable: n2
    concludes: [{AvoidsNode: [web, n2, the wait for the checks of proxy]}]
  silent:
    - with: {PassedChecks: [proxy, n2, 100, true]}
    - changed: {PassedChecks: [proxy, n1, 100, false]}
    - with: {Active: ["proxy:1", n1, STARTED]}
