"A resource that the cluster does not manage keeps its node and its role":
  fires:
    given: [{ManagementSuspended: web}]
    concludes: [{Stays: [web, unmanaged]}]
  silent:
    - without: ManagementSuspended

"A resource that could not be recovered without fencing keeps its node and its role":
  fires:
    given: [{HeldWithoutFencing: web}]
    concludes: [{Stays: [web, there is no fence device]}]
  silent:
    - without: HeldWithoutFencing

"Any other hold of a primitive comes from a policy":
  fires:
    given: [{Stays: [web, a backup]}, {Resource: web}]
    concludes: [{HeldByPolicy: web}]
  silent:
    - with: {ManagementSuspended: web}
    - with: {HeldWithoutFencing: web}
    - changed: {Resource: {kind: GROUP}}

"If a rule holds a group, clone or bundle, its active members stay":
  fires:
    given: [{Stays: [site, a backup]}, {Resource: {id: web, parent: site}}, {Active: [web, n1, STARTED]}]
    concludes: [{Stays: [web, a backup]}]
  silent:
    - with: {ManagementSuspended: site}
    - with: {HeldWithoutFencing: site}
    - changed: {Resource: {parent: other}}

"If a rule holds a resource in a clone, its active instances stay":
  fires:
    given: [{Stays: [web, a backup]}, {Resource: {id: "web:0", baseName: web}}, {Active: ["web:0", n1, STARTED]}]
    concludes: [{Stays: ["web:0", a backup]}]
  silent:
    - without: Active
    - changed: {Resource: {baseName: other}}

"If a rule holds a member of a group, the healthy members on its node stay with it":
  fires:
    given:
      - Stays: [web, a backup]
      - Active: [web, n1, STARTED]
      - Active: [ip, n1, STARTED]
      - GroupMember: {group: site, member: ip}
      - GroupMember: [site, web, ip, 1]
      - LeadingMember: [site, ip]
    concludes: [{Stays: [ip, another member of its group stays]}]
  silent:
    - with: {ManagementSuspended: web}
    - with: {HeldWithoutFencing: web}
    - with: {Failed: ip}
    - with: {RoleLimit: [ip, STOPPED, target-role=Stopped]}

"If a rule holds a stopped member of a group, the other stopped members do not start":
  fires:
    given:
      - HeldByPolicy: web
      - Stays: [web, a backup]
      - GroupMember: {group: site, member: ip}
      - GroupMember: [site, web, ip, 1]
      - LeadingMember: [site, ip]
    concludes: [{Stays: [ip, another member of its group stays]}]
  silent:
    - without: HeldByPolicy
    - with: {HoldLifted: web}
    - with: [{Active: [web, n1, STARTED]}, {Online: n1}]
    - with: [{Active: [ip, n1, STARTED]}, {Online: n1}]
