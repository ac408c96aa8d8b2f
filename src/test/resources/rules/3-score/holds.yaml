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

"A stranded service stays while a part of it is unmanaged":
  fires:
    given: [{StrandedService: [site, web, n1]}, {Unmanaged: [web, web, false]}, {ClientNetworkWorks: [n2, n1, true]}]
    concludes: [{UnfitRefuge: [site, n2]}]
  silent:
    - changed: {Unmanaged: [db, db, false]}
