"Without quorum, no-quorum-policy stop lets nothing start":
  fires:
    given: [{QuorumPolicy: stop}, {Requires: [web, quorum]}]
    concludes: [{StartNotAllowed: [web, no quorum]}]
  silent:
    - changed: {QuorumPolicy: ignore}
    - changed: {Requires: {requirement: nothing}}

"Without quorum, no-quorum-policy demote lets nothing start that is not promotable and active":
  fires:
    given: [{QuorumPolicy: demote}, {Requires: [web, quorum]}]
    concludes: [{StartNotAllowed: [web, no quorum]}]
  silent:
    - changed: {QuorumPolicy: freeze}
    - changed: {Requires: {requirement: nothing}}
    - with: {Active: [web, n1, UNPROMOTED]}
    - with: {Active: [web, n1, PROMOTED]}

"Without quorum, no-quorum-policy freeze lets nothing start that is not active":
  fires:
    given: [{QuorumPolicy: freeze}, {Requires: [web, quorum]}]
    concludes: [{StartNotAllowed: [web, quorum freeze]}]
  silent:
    - changed: {QuorumPolicy: demote}
    - changed: {Requires: {requirement: nothing}}
    - with: {Active: [web, n1, STARTED]}
