"If capacity counts, the capacity that a resource uses is free only after it has stopped":
  fires:
    given: [{UsesCapacity: web}, {Active: [web, n1, STARTED]}]
    concludes: [{FreesCapacity: [web, n1]}]
  silent:
    - changed: {UsesCapacity: {resource: other}}
    - with: {ExemptFromOrdering: web}

"If capacity counts, a resource starts only after capacity on its node is free":
  fires:
    given: [{UsesCapacity: web}, {Placed: [web, n1, STARTED]}, {NodeCapacity: [n1, services, 3]}]
    concludes: [{StartsAfterCapacityFreed: [web, n1]}]
  silent:
    - changed: {NodeCapacity: {node: n2}}
    - with: {ExemptFromOrdering: web}
    - changed: {Placed: [web, "", STOPPED]}
