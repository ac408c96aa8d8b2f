"Where the number of services is limited, every primitive except fencing devices and connections counts as one":
  fires:
    given: [{NodeCapacity: [n1, services, 3]}, {Resource: {id: web, kind: PRIMITIVE, standard: ocf}}]
    concludes: [{RequiredCapacity: [web, services, 1]}]
  silent:
    - changed: {NodeCapacity: {name: licences}}
    - changed: {Resource: {standard: stonith}}
    - changed: {Resource: {remoteConnection: true}}
    - changed: {Resource: {kind: GROUP}}

"No healthy resource moves to free capacity for one that is not critical":
  fires:
    given: [{Resource: {id: mailer, kind: PRIMITIVE, options: {critical: "false"}}}]
    concludes: [{TakesOnlyFreeCapacity: mailer}]
  silent:
    - changed: {Resource: {options: {critical: "true"}}}
