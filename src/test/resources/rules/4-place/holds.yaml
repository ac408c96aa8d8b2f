"A resource that the cluster does not manage keeps its node and its role":
  fires:
    given: [{ManagementSuspended: web}]
    concludes: [{Stays: [web, unmanaged]}]
  silent:
    - without: ManagementSuspended

"With stop-all-resources on, nothing is placed":
  fires:
    given: [{ClusterOption: [stop-all-resources, true]}, {Resource: web}]
    concludes: [{MustNotBePlaced: [web, stop-all-resources]}]
  silent:
    - changed: {ClusterOption: [stop-all-resources, false]}
    - changed: {Resource: {kind: GROUP}}
    - with: {ManagementSuspended: web}
    - with: {HeldWithoutFencing: web}

"Without quorum, no-quorum-policy freeze lets no resource gain a role":
  fires:
    given: [{QuorumPolicy: freeze}, {Resource: web}]
    concludes: [{Frozen: web}]
  silent:
    - changed: {QuorumPolicy: stop}
    - changed: {Resource: {kind: GROUP}}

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

"A policy cannot hold a resource on a node that shuts down":
  fires:
    given: [{HeldByPolicy: web}, {Active: [web, n1, STARTED]}, {ShutdownRequested: n1}]
    concludes: [{HoldLifted: web}]
  silent:
    - without: HeldByPolicy
    - changed: {ShutdownRequested: n2}

"A policy cannot hold a resource where it has failed and is banned":
  fires:
    given: [{HeldByPolicy: web}, {Failed: web}, {Active: [web, n1, STARTED]}, {Resource: web}, {Ban: [web, n1, a failed start]}]
    concludes: [{HoldLifted: web}]
  silent:
    - without: HeldByPolicy
    - without: Failed
    - changed: {Ban: {node: n2}}

"A policy cannot hold a member of a group that a failed member makes leave its node":
  fires:
    given:
      - HeldByPolicy: web
      - GroupMember: {group: site, member: ip}
      - GroupMember: [site, web, ip, 1]
      - LeadingMember: [site, ip]
      - LastLocation: [web, STARTED, n1, 0]
      - TotalFailCount: [ip, n1, 3]
      - Ban: [ip, n1, its failures]
    concludes: [{HoldLifted: web}]
  silent:
    - without: HeldByPolicy
    - without: TotalFailCount
    - changed: {LastLocation: {node: n2}}
    - changed: {Ban: {node: n2}}
    - with: {Active: [web, n2, STARTED]}
