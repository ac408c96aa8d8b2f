"A resource with allow-migrate on may be moved live":
  fires:
    given:
      - Resource: {id: vm, kind: PRIMITIVE, options: {allow-migrate: "true"}}
    concludes:
      - MigrationAllowed: vm
  silent:
    - changed: {Resource: {options: {allow-migrate: "false"}}}
    - with: {DanglingMigration: [vm, a]}

"A connection to a remote node that is no guest may be moved live unless its options say otherwise":
  fires:
    given:
      - Resource: {id: far, kind: PRIMITIVE, remoteConnection: true}
    concludes:
      - MigrationAllowed: far
  silent:
    - changed: {Resource: {remoteConnection: false}}
    - changed: {Resource: {options: {allow-migrate: "false"}}}
    - with: {RunsInside: [far, machine]}
    - with: {DanglingMigration: [far, a]}

"The connection to a connected guest node may be moved live with its machine, so that the node stays online":
  fires:
    given:
      - WorkerSession: [guest, CONNECTED]
      - RemoteConnection: {resource: guest, node: guest}
      - RunsInside: [guest, machine]
      - MigrationAllowed: machine
    concludes:
      - MigrationAllowed: guest
  silent:
    - changed: {WorkerSession: [guest, LOST]}
    - changed: {MigrationAllowed: other}

"A resource that allows live migration can migrate, unless it failed, is starting or is not managed":
  fires:
    given:
      - MigrationAllowed: vm
    concludes:
      - MigrationPossible: vm
  silent:
    - without: MigrationAllowed
    - with: {NotOperated: vm}
    - with: {Failed: [vm, a, true]}
    - with: [{RunsInside: [guest, vm]}, {Failed: [guest, a, true]}]
    - with: {HistorySummary: {resource: vm, node: a, starting: true}}

"A resource that can migrate is moved live to another node if both nodes are clean":
  fires:
    given:
      - MigrationPossible: vm
      - RunsOn: [vm, a]
      - Placed: [vm, b, STARTED]
    concludes:
      - Migrate: [vm, a, b, false]
  silent:
    - without: MigrationPossible
    - changed: {Placed: {node: a}}
    - changed: {Placed: {role: STOPPED}}
    - with: {Unclean: {node: a}}
    - with: {Unclean: {node: b}}
    - with: {GuestNodeDown: a}
    - with: {UnfinishedMigration: [vm, a, b]}

"An unfinished live migration goes on while its target is still where the resource is placed":
  fires:
    given:
      - UnfinishedMigration: [vm, a, b]
      - MigrationPossible: vm
      - RunsOn: [vm, a]
      - Placed: [vm, b, STARTED]
      - Active: [vm, b, STARTED, 0]
    concludes:
      - Migrate: [vm, a, b, true]
  silent:
    - changed: {RunsOn: {node: b}}
    - changed: {Placed: {node: c}}
    - changed: {Placed: {role: STOPPED}}
    - changed: {Active: {node: c}}
    - with: {Active: [vm, c, STARTED, 4]}
    - with: {Unclean: {node: a}}
    - with: {Unclean: {node: b}}
    - with: {GuestNodeDown: a}

"A resource whose unfinished live migration cannot go on is stopped everywhere":
  fires:
    given:
      - UnfinishedMigration: [vm, a, b]
    concludes:
      - MustStop: [vm, a live migration that cannot go on]
  silent:
    - without: UnfinishedMigration
    - with: {Migrate: [vm, a, b, true]}

"A resource that is placed elsewhere completes its unfinished live migration, and then migrates on":
  fires:
    given:
      - UnfinishedMigration: [vm, a, b]
      - MigrationPossible: vm
      - Placed: [vm, c, STARTED]
    concludes:
      - CompletesMigrationFirst: [vm, a, b]
      - Migrate: [vm, b, c, false]
  silent:
    - changed: {Placed: {node: b}}
    - changed: {Placed: {role: STOPPED}}
    - with: {RemoteConnection: {resource: vm, node: far}}
    - with: {Unclean: {node: a}}
    - with: {Unclean: {node: b}}
    - with: {Unclean: {node: c}}
    - with: {GuestNodeDown: a}
    - with: {Standby: [b, true]}
    - with: {Active: [vm, c, STARTED]}

"A resource that migrates on is stopped on its first source, even if it returns there":
  fires:
    given:
      - CompletesMigrationFirst: [vm, a, b]
    concludes:
      - UnconditionalStop: [vm, a, true]
  silent:
    - without: CompletesMigrationFirst

"A resource whose live migration has broken off is stopped everywhere":
  fires:
    given:
      - DanglingMigration: [vm, b]
    concludes:
      - MustStop: [vm, a live migration that cannot go on]
  silent:
    - with: {Failed: [vm, a, true]}

"A resource is stopped on the unmarked target of an abandoned live migration before it runs on a new node":
  fires:
    given:
      - RecordedMigration: {result: {resource: vm, node: a, historyId: vm@a, operation: migrate_to}, source: a, target: b, targetKnown: true}
      - Online: b
      - Placed: [vm, c, STARTED]
    concludes:
      - UnconditionalStop: [vm, b, false]
  silent:
    - changed: {RecordedMigration: {sourceHasNewerResult: true}}
    - changed: {RecordedMigration: {targetHasNewerResult: true}}
    - changed: {RecordedMigration: {targetKnown: false}}
    - with: {Active: [vm, b, STARTED]}
    - with: {Active: [vm, c, STARTED]}
    - with: {Migrate: [vm, a, b, false]}
    - with: {UnsettledMigration: [vm, a, b]}
    - with: {RemoteConnection: {resource: vm, node: far}}

"If capacity counts, a live migration needs it on both nodes":
  fires:
    given:
      - UsesCapacity: vm
      - Migrate: [vm, a, b, false]
    concludes:
      - MigratesWithinCapacity: vm
  silent:
    - changed: {Migrate: {resource: other}}
