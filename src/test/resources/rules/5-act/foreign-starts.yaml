"Where a unit is not probed, its foreign starts are ignored":
  fires:
    given:
      - NotProbedOn: [site, n2]
      - Resource: {id: web, parent: site, standard: systemd}
    concludes: [{ForeignStartsIgnored: [web, n2]}]
  silent:
    - changed: {Resource: {parent: other}}
    - changed: {Resource: {standard: ocf}}

"With resource-discovery exclusive, foreign starts of a unit count on the named nodes only":
  fires:
    given:
      - ExclusiveDiscovery: web
      - Resource: {id: web, standard: systemd}
      - Node: n2
    concludes: [{ForeignStartsIgnored: [web, n2]}]
  silent:
    - with: {ExclusiveDiscoveryNode: [web, n2]}
    - changed: {Resource: {standard: ocf}}
