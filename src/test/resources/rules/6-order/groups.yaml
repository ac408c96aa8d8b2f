"A member of a group runs only while the member before it does":
  fires:
    given: [{GroupMemberOrder: [web, site, db, 1, true, false]}]
    concludes: [{DependsOn: [web, STARTED, db, STARTED, false, true]}]
  silent:
    - with: {DetachedMember: web}
    - changed: {GroupMemberOrder: {ordered: false}}

"A member of a group restarts when the member before it starts":
  fires:
    given: [{GroupMemberOrder: [web, site, db, 1, true, false]}]
    concludes: [{RestartsWith: [web, STARTED, db, STARTED, false]}]
  silent:
    - with: {DetachedMember: web}
    - changed: {GroupMemberOrder: {ordered: false}}

"The members of a group start from first to last, and stop from last to first":
  fires:
    given: [{GroupMemberOrder: [web, site, db, 1, true, false]}]
    concludes:
      - Precedes: [db, start, web, start, true, ""]
      - Precedes: [web, stop, db, stop, true, ""]
  silent:
    - changed: {GroupMemberOrder: {ordered: false}}

"A member of a promotable group is promoted only while the member before it is":
  fires:
    given: [{GroupMemberOrder: [web, site, db, 1, true, true]}]
    concludes:
      - DependsOn: [web, PROMOTED, db, PROMOTED, false, true]
      - RestartsWith: [web, PROMOTED, db, PROMOTED, false]
  silent:
    - with: {DetachedMember: web}
    - changed: {GroupMemberOrder: {promotable: false}}

"The members of a promotable group are promoted from first to last, and demoted from last to first":
  fires:
    given: [{GroupMemberOrder: [web, site, db, 1, true, true]}]
    concludes:
      - Precedes: [db, promote, web, promote, true, ""]
      - Precedes: [web, demote, db, demote, true, ""]
  silent:
    - changed: {GroupMemberOrder: {promotable: false}}

"A group is unavailable if one of its members is":
  fires:
    given:
      - Unavailable: [web, STARTED]
      - GroupMember: [site, web]
    concludes: [{Unavailable: [site, STARTED]}]
  silent:
    - changed: {GroupMember: {member: db}}
