"With requires quorum or nothing, an instance does not count towards clone-max while its node is lost":
  fires:
    given:
      - Node: n1
      - Resource: {id: "web:0", baseName: web, instance: 0, anonymous: true, options: {requires: quorum}}
      - Requires: ["web:0", quorum]
    concludes: [{InstanceNumberReleased: [web, n1]}]
  silent:
    - changed: {Node: {kind: GUEST}}
    - with: {Online: n1}
    - with: {LeftWithRunningServices: n1}
    - with: {InMaintenance: n1}
    - changed: {Requires: {requirement: fencing}}
    - changed: {Resource: {anonymous: false}}
    - changed: {Resource: {options: {}}}
