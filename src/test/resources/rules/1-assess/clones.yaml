"Globally unique instances of a clone are requested by its globally-unique option":
  fires:
    given: [{Resource: {id: web-clone, kind: CLONE, options: {globally-unique: yes}}}]
    concludes: [{UniqueByOption: web-clone}]
  silent:
    - changed: {Resource: {options: {globally-unique: no}}}
    - changed: {Resource: {options: {}}}
    - changed: {Resource: {kind: GROUP}}

"Globally unique instances of a clone are requested by a clone-node-max above 1, unless globally-unique is off":
  fires:
    given: [{Resource: {id: web-clone, kind: CLONE, options: {clone-node-max: 2}}}]
    concludes: [{UniqueByOption: web-clone}]
  silent:
    - changed: {Resource: {options: {clone-node-max: 1}}}
    - changed: {Resource: {options: {clone-node-max: 2, globally-unique: no}}}
    - changed: {Resource: {kind: GROUP}}

"Only instances of OCF agents and fencing devices can be globally unique":
  fires:
    given: [{CloneAgentStandard: [web-clone, lsb]}]
    concludes: [{CannotBeUnique: web-clone}]
  silent:
    - changed: {CloneAgentStandard: {standard: ocf}}
    - changed: {CloneAgentStandard: {standard: stonith}}

"A clone has clone-max instances, by default one for each node":
  fires:
    given:
      - Resource: {id: web-clone, kind: CLONE}
      - Node: n1
      - Node: n2
    concludes: [{InstanceLimit: [web-clone, 2]}]
  silent:
    - changed: {Resource: {kind: GROUP}}

"A clone has at most one instance for each node if its instances cannot be globally unique as requested":
  fires:
    given:
      - CannotBeUnique: web-clone
      - UniqueByOption: web-clone
      - Node: n1
      - Node: n2
    concludes: [{InstanceLimit: [web-clone, 2]}]
  silent:
    - without: {CannotBeUnique: web-clone}
    - without: {UniqueByOption: web-clone}

"Up to clone-node-max globally unique instances may share a node":
  fires:
    given:
      - UniqueByOption: web-clone
      - Resource: {id: web-clone, kind: CLONE, options: {clone-node-max: 3}}
    concludes: [{InstancesPerNode: [web-clone, 3, true]}]
  silent:
    - without: {UniqueByOption: web-clone}
    - with: {CannotBeUnique: web-clone}

"Instances that are not globally unique never share a node":
  fires:
    given: [{Resource: {id: web-clone, kind: CLONE, options: {clone-node-max: 3, globally-unique: no}}}]
    concludes: [{InstancesPerNode: [web-clone, 1, false]}]
  silent:
    - with: {UniqueByOption: web-clone}
    - changed: {Resource: {kind: GROUP}}

"A clone's instance limits follow from its options and its agents":
  fires:
    given:
      - Resource: {id: db-clone, kind: CLONE, options: {interleave: yes, clone-min: 1, promotable: yes, promoted-max: 2}}
      - InstanceLimit: [db-clone, 3]
      - InstancesPerNode: [db-clone, 2, true]
    concludes:
      - CloneOptions:
          resource: db-clone
          max: 3
          nodeMax: 2
          promotedMax: 2
          promotedNodeMax: 1
          cloneMin: 1
          globallyUnique: true
          promotable: true
          interleave: true
          placementCriteria: [ON_ALLOWED_NODE, HIGHER_PRIORITY, ACTIVE, ON_USABLE_NODE, NOT_FAILED]
          promotionCriteria: [PROMOTION_SCORE, CURRENT_ROLE]
          defaultPromotionScore: -1
  silent:
    - changed: {Resource: {kind: GROUP}}
    - changed: {InstancesPerNode: {resource: other}}
