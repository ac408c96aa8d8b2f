"A resource that is active on two nodes is multiply active":
  fires:
    given: [{Active: [web, n1]}, {Active: [web, n2]}]
    concludes: [{MultiplyActive: web}]
  silent:
    - without: {Active: [web, n2]}

"With multiple-active block, a multiply active resource is blocked":
  fires:
    given:
      - MultiplyActive: web
      - Resource: {id: web, options: {multiple-active: block}}
    concludes:
      - Blocked: [web, being multiply active]
  silent:
    - changed: {Resource: {options: {multiple-active: stop_start}}}
    - changed: {Resource: {id: other}}
    - with: {AcceptedAsFound: web}
    - with: {UnfinishedMigration: [web, n1, n2]}

"With multiple-active block, the whole group of a multiply active member is blocked":
  fires:
    given:
      - MultiplyActive: web
      - Resource: {id: web, parent: site, options: {multiple-active: block}}
      - Resource: {id: ip, parent: site}
      - Resource: {id: site, kind: GROUP, options: {multiple-active: block}}
    concludes:
      - Blocked: [web, being multiply active]
      - Blocked: [ip, being multiply active]
  silent:
    - changed: {Resource: {id: web, options: {}}}
    - changed: {Resource: {id: site, options: {}}}
    - changed: {Resource: {id: site, kind: CLONE}}
    - with: {AcceptedAsFound: web}
    - with: {UnfinishedMigration: [web, n1, n2]}
