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

"The members before a member that stays run on no other node":
  fires:
    given:
      - KeepsNode: web
      - Active: [web, n1, STARTED]
      - GroupMember: {group: site, member: ip}
      - GroupMember: [site, web, ip, 1]
      - LeadingMember: [site, ip]
    concludes: [{ConfinedToNode: [ip, n1, a later member of its group staying on another node]}]
  silent:
    - with: {KeepsNode: ip}
    - changed: {KeepsNode: {resource: ip}}
