"A service with role commands is promoted while other instances start, unless it has promotion scores or notifications":
  fires:
    given:
      - CloneOptions: {resource: dbs, promotable: true}
      - Resource: {id: "db:0", baseName: db, outermost: dbs, kind: PRIMITIVE, options: {drover-role.query: role}}
    concludes: [{PromotesDuringStarts: dbs}]
  silent:
    - changed: {CloneOptions: {sendsNotifications: true}}
    - changed: {Resource: {options: {}}}
    - with: {Resource: {id: "log:0", outermost: dbs, kind: PRIMITIVE}}
    - with: {NodeAttribute: [n2, master-db, "5"]}
    - with: {NodeAttribute: [n2, "master-db:0", "5"]}
