"An instance is not promoted on a node that is marked as not eligible":
  fires:
    given:
      - Resource: {id: "db:0", baseName: db, promotable: true}
      - NodeAttribute: [n2, ineligible-db, "true"]
    concludes: [{PromotionScoreOnNode: ["db:0", n2, -INFINITY, ineligible-db]}]
  silent:
    - changed: {NodeAttribute: {name: ineligible-other}}
    - changed: {Resource: {promotable: false}}
    - with: {Active: ["db:0", n2, PROMOTED]}
