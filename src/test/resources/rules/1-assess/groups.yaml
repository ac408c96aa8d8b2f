"A group's members start in order unless its ordered option is off":
  fires:
    given:
      - GroupMember: {group: site, member: web, previous: ip, position: 1}
      - Resource: {id: site, kind: GROUP}
    concludes:
      - GroupMemberOrder: {member: web, group: site, previous: ip, position: 1, ordered: true}
  silent:
    - changed: {Resource: {options: {ordered: false}}}
    - changed: {GroupMember: {group: other}}

"The members of a group share a node unless its collocated option is off":
  fires:
    given:
      - Resource: {id: site, kind: GROUP}
    concludes:
      - GroupColocation: [site, INFINITY]
  silent:
    - changed: {Resource: {kind: CLONE}}

"A group member whose critical option is off does not affect where the members before it run":
  fires:
    given:
      - GroupMember: {group: site, member: web, previous: ip, position: 1}
      - Resource: {id: web, options: {critical: no}}
    concludes:
      - NonCritical: web
  silent:
    - changed: {Resource: {options: {}}}
    - changed: {Resource: {options: {critical: yes}}}
    - changed: {GroupMember: {member: other}}
