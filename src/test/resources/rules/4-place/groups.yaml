"The first member of a group that must share a node chooses the node for all":
  fires:
    given: [{GroupMember: {group: site, member: ip, position: 0}}]
    concludes: [{LeadingMember: [site, ip]}]
  silent:
    - changed: {GroupMember: {position: 1}}
    - with: {NonCollocatedGroup: site}
    - with: {GroupColocation: [site, 100]}

"A member of a group follows the member before it":
  fires:
    given: [{GroupMember: [site, web, ip, 1]}]
    concludes: [{PlacedWith: [web, ip]}]
  silent:
    - changed: {GroupMember: {position: 0}}
    - with: {GroupColocation: [site, 0]}
    - with: {NonCollocatedGroup: site}
    - with: {DetachedMember: web}

"A resource that must run with a group needs the group up to its last member":
  fires:
    given: [{LeadingMember: [site, ip]}, {GroupMember: [site, web, ip, 1]}]
    concludes: [{RequiredMember: [site, web]}]
  silent:
    - changed: {LeadingMember: {collective: other}}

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

"The members before a member that stays run on no other node":
  fires:
    given:
      - Stays: [web, unmanaged]
      - Active: [web, n1, STARTED]
      - GroupMember: {group: site, member: ip}
      - GroupMember: [site, web, ip, 1]
      - LeadingMember: [site, ip]
    concludes: [{ConfinedToNode: [ip, n1, a later member of its group staying on another node]}]
  silent:
    - with: {Stays: [ip, unmanaged]}
    - changed: {Stays: {resource: ip}}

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
