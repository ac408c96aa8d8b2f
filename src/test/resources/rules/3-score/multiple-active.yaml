"With multiple-active stop_only, a multiply active resource is stopped everywhere":
  fires:
    given: [{MultiplyActive: web}, {Resource: {id: web, options: {multiple-active: stop_only}}}]
    concludes: [{ScoreOnAllNodes: [web, -INFINITY, being multiply active]}]
  silent:
    - changed: {Resource: {options: {multiple-active: stop_start}}}
    - changed: {Resource: {id: other}}
    - with: {Unmanaged: web}
    - with: {UnfinishedMigration: [web, n1, n2]}
