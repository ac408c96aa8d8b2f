"An online and clean node that is no guest and not leaving can be unfenced":
  fires:
    given: [{UnfencingUsed: ""}, {Online: n1}, {CanBeFenced: n1}]
    concludes: [{CanBeUnfenced: n1}]
  silent:
    - with: {LeftToPacemaker: ""}
    - without: {UnfencingUsed: ""}
    - changed: {Online: {node: n2}}
    - changed: {CanBeFenced: {node: n2}}
    - with: {Unclean: n1}
    - with: {ShutdownRequested: n1}
    - with: {Node: {id: n1, kind: GUEST}}

"A remote node can be unfenced while its connection starts, unless its daemon is known to be away":
  fires:
    given:
      - UnfencingUsed: ""
      - Node: {id: far, kind: REMOTE}
      - ConnectionPlaced: far
      - CanBeFenced: far
    concludes: [{CanBeUnfenced: far}]
  silent:
    - with: {LeftToPacemaker: ""}
    - without: {UnfencingUsed: ""}
    - with: {WorkerSession: [far, ABSENT]}
    - changed: {Node: {kind: GUEST}}
    - changed: {ConnectionPlaced: other}
    - changed: {CanBeFenced: other}
    - with: {Unclean: far}

"A node that was never unfenced is unfenced before it is used":
  fires:
    given: [{CanBeUnfenced: n1}]
    concludes: [{NeverUnfenced: n1}]
  silent:
    - with: {NodeAttribute: [n1, "#node-unfenced", 1700000000]}

"A node is unfenced again if the definition of a device that unfences it has changed":
  fires:
    given:
      - FencingDeviceDigests: {device: fabric, node: n1, changed: true}
      - CanBeUnfenced: n1
      - ConfiguredPrimitive: {name: fabric, standard: stonith, options: {provides: unfencing}}
    concludes: [{Unfence: n1}]
  silent:
    - changed: {FencingDeviceDigests: {changed: false}}
    - changed: {CanBeUnfenced: {node: n2}}
    - changed: {ConfiguredPrimitive: {options: {}}}

"A node that is unfenced stores the digest of each device that unfences it":
  fires:
    given:
      - FencingDeviceDigests: [fabric, n1, "fabric:fence_scsi:12", "fabric:fence_scsi:34"]
      - CanBeUnfenced: n1
      - ConfiguredPrimitive: {name: fabric, standard: stonith, options: {provides: unfencing}}
    concludes: [{StoredDeviceDigest: [n1, fabric, "fabric:fence_scsi:12", "fabric:fence_scsi:34"]}]
  silent:
    - changed: {CanBeUnfenced: {node: n2}}
    - changed: {ConfiguredPrimitive: {options: {}}}

"A node is unfenced again when a fencing device there must be restarted for new parameters":
  fires:
    given:
      - ComparedWithConfiguration: [fabric, &start {resource: fabric, node: n1, operation: start, change: RESTART}]
      - RecordedResult: *start
      - Resource: {id: fabric, standard: stonith}
      - CanBeUnfenced: n1
    concludes: [{Unfence: [n1, Device parameters changed]}]
  silent:
    - changed: {Resource: {standard: ocf}}
    - changed: {RecordedResult: {change: NONE}}
    - with: {NotOperated: fabric}
    - changed: {CanBeUnfenced: {node: n2}}

"A node is unfenced again when the monitor of a fencing device there takes over new parameters":
  fires:
    given:
      - RescheduleRecurring: [fabric, &monitor {resource: fabric, node: n1, operation: monitor, intervalMs: 10000}]
      - RecordedResult: *monitor
      - RecurringOperationsOn: [fabric, fabric, n1, STARTED]
      - Resource: {id: fabric, standard: stonith}
      - CanBeUnfenced: n1
    concludes: [{Unfence: [n1, Device parameters changed for its monitor]}]
  silent:
    - without: RecurringOperationsOn
    - changed: {Resource: {standard: ocf}}
    - changed: {CanBeUnfenced: {node: n2}}

"A node is unfenced again when a fencing device there is reloaded with new parameters":
  fires:
    given: [{Reload: [fabric, n1]}, {Resource: {id: fabric, standard: stonith}}, {CanBeUnfenced: n1}]
    concludes: [{Unfence: [n1, Device parameters changed without a restart]}]
  silent:
    - changed: {Resource: {standard: ocf}}
    - changed: {CanBeUnfenced: {node: n2}}

"A node is unfenced again when a fencing device there is replaced by another agent":
  fires:
    given: [{StopForAgentChange: [fabric, n1]}, {Resource: {id: fabric, standard: stonith}}, {CanBeUnfenced: n1}]
    concludes: [{Unfence: [n1, Device definition changed]}]
  silent:
    - with: {NotOperated: fabric}
    - changed: {Resource: {standard: ocf}}
    - changed: {CanBeUnfenced: {node: n2}}
