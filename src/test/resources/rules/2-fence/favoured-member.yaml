"Each of two members has its priority, its promoted instances and signers, and its services at stake":
  fires:
    given:
      - Node: {id: n1, kind: MEMBER}
      - Node: {id: n2, kind: MEMBER}
      - NodePriorityShare: [n1, db, 11]
      - Resource: {id: db, baseName: db, standard: ocf}
      - Active: [db, n1, PROMOTED]
      - Signer: {resource: peer, role: STARTED}
      - Resource: {id: peer, baseName: peer, standard: systemd}
      - Active: [peer, n2, STARTED]
    concludes: [{MemberStake: [n1, 11, 1, 1]}, {MemberStake: [n2, 0, 1, 1]}]
  silent:
    - with: {Node: {id: n3, kind: MEMBER}}
    - without: {Node: {id: n2, kind: MEMBER}}

"The member with the higher priority is favoured":
  fires:
    given: [{MemberStake: [n1, 10, 0, 1]}, {MemberStake: [n2, 0, 1, 5]}]
    concludes: [{FavouredMember: n1}]
  silent:
    - without: {MemberStake: [n2, 0, 1, 5]}

"With equal priorities, the member with more promoted instances and signers is favoured":
  fires:
    given: [{MemberStake: [n1, 0, 1, 1]}, {MemberStake: [n2, 0, 0, 5]}]
    concludes: [{FavouredMember: n1}]
  silent:
    - without: {MemberStake: [n2, 0, 0, 5]}

"If nothing else differs, the member with more services is favoured":
  fires:
    given: [{MemberStake: [n1, 0, 1, 3]}, {MemberStake: [n2, 0, 1, 2]}]
    concludes: [{FavouredMember: n1}]
  silent:
    - without: {MemberStake: [n2, 0, 1, 2]}
