"The cluster remembers each series of failures of a service with x-drover-retry-after":
  fires:
    given:
      - Resource: {id: web, kind: PRIMITIVE, failCountName: web, options: {x-drover-retry-after: 10s}}
      - CurrentFailCount: [web, n1, 1]
      - Online: n1
    concludes: [{ConditionHolds: ["#has-failures", web]}]
  silent:
    - changed: {Resource: {id: web, options: {x-drover-retry-after: "0"}}}
    - with: {Standby: n1}
