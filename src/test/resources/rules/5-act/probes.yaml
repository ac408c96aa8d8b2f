"Every online, clean node is probed":
  fires:
    given: [{ClusterOption: [enable-startup-probes, true]}, {Online: n1}]
    concludes: [{NodeToProbe: n1}]
  silent:
    - changed: {ClusterOption: [enable-startup-probes, false]}
    - with: {Unclean: n1}

"A removed resource is not probed":
  fires:
    given: [{Resource: {id: web, removed: true}}]
    concludes: [{ExemptFromProbing: web}]
  silent:
    - changed: {Resource: {removed: false}}
    - changed: {Resource: {kind: GROUP}}

"With resource-discovery never, a resource is not probed on that node, unless another constraint says exclusive":
  fires:
    given: [{LocationPreference: {resource: web, node: n1, score: -INFINITY, discovery: never}}]
    concludes: [{NotProbedOn: [web, n1]}]
  silent:
    - changed: {LocationPreference: {discovery: exclusive}}
    - changed: {LocationPreference: {role: PROMOTED}}
    - changed: {LocationPreference: {role: STOPPED}}
    - with: {LocationPreference: {resource: web, node: n1, score: 0, discovery: exclusive}}

"With resource-discovery never for the stopped role, a resource that is to be stopped is not probed on that node":
  fires:
    given:
      - LocationPreference: {resource: web, node: n1, score: -INFINITY, role: STOPPED, discovery: never}
      - TargetRole: [web, STOPPED]
    concludes: [{NotProbedOn: [web, n1]}]
  silent:
    - changed: {LocationPreference: {role: PROMOTED}}
    - changed: {LocationPreference: {discovery: exclusive}}
    - changed: {TargetRole: {role: STARTED}}
    - with: {LocationPreference: {resource: web, node: n1, score: 0, discovery: exclusive}}

"With resource-discovery exclusive, a resource is probed on the named nodes only":
  fires:
    given: [{LocationPreference: {resource: web, node: n1, score: 0, discovery: exclusive}}]
    concludes: [{ExclusiveDiscoveryNode: [web, n1]}]
  silent:
    - changed: {LocationPreference: {discovery: never}}

"The source of an unsettled live migration is probed, even if probes are turned off":
  fires:
    given: [{UnsettledMigration: [vm, n1, n2]}, {Online: n1}]
    concludes: [{MustBeProbed: [vm, n1]}]
  silent:
    - changed: {Online: n2}
    - with: {Unclean: n1}

"The target of a live migration that its source has forgotten is probed, even if probes are turned off":
  fires:
    given: [{UnsettledMigration: [vm, "", n2]}, {Online: n2}]
    concludes: [{MustBeProbed: [vm, n2]}]
  silent:
    - changed: {UnsettledMigration: [vm, n1, n2]}
    - with: {Unclean: n2}

"The target of a recorded live migration is probed if it has no result, even if probes are turned off":
  fires:
    given:
      - RecordedMigration: {result: {resource: vm, node: a, historyId: vm@a, operation: migrate_to}, source: a, target: b}
      - Online: b
    concludes:
      - MustBeProbed: [vm, b]
  silent:
    - changed: {RecordedMigration: {targetKnown: true}}
    - with: {Unclean: {node: b}}

"The source of a failed migrate_from is probed if it has no result, even if probes are turned off":
  fires:
    given:
      - RecordedMigration: {result: {resource: vm, operation: migrate_from}, source: a, target: b, targetResult: FAILED}
      - Online: a
    concludes:
      - MustBeProbed: [vm, a]
  silent:
    - changed: {RecordedMigration: {sourceKnown: true}}
    - changed: {RecordedMigration: {targetResult: SUCCEEDED}}
    - with: {Unclean: {node: a}}

"A probe that could not run is repeated when the parameters of its resource have changed":
  fires:
    given:
      - RecordedResult: &unrunnable {resource: web, node: n1, operation: probe, rc: 2, expected: 7, change: RESTART}
      - FailedResult: [*unrunnable]
    concludes: [{ProbeAgain: [web, n1]}]
  silent:
    - changed: {RecordedResult: {change: NONE}}
    - changed: {RecordedResult: {change: UNKNOWN}}
    - changed: {RecordedResult: {rc: 1}}
    - changed: {RecordedResult: {lastFailure: true}}
