"An unmanaged resource gets no scores for its present state":
  fires:
    given:
      - Unmanaged: web
    concludes:
      - ExemptFromScoring: web
  silent:
    - without: Unmanaged

"A resource that the cluster does not manage has a score of INFINITY on its node":
  fires:
    given: [{ManagementSuspended: web}, {Resource: web}, {Active: [web, n1, STARTED]}]
    concludes: [{ScoreOnNode: [web, n1, INFINITY, unmanaged]}]
  silent:
    - changed: {Active: {resource: other}}
    - changed: {Resource: {kind: GROUP}}
