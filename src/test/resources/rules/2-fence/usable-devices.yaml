"A disabled fencing device is not used":
  fires:
    given: [{Resource: {id: "pdu:0", baseName: pdu, standard: stonith, options: {target-role: Stopped}}}]
    concludes: [{DisabledFencingDevice: pdu}]
  silent:
    - changed: {Resource: {options: {target-role: Started}}}
    - changed: {Resource: {standard: ocf}}
    - changed: {Resource: {removed: true}}

"A node does not use a fencing device that is banned from it":
  fires:
    given:
      - Resource: {id: pdu, baseName: pdu, standard: stonith}
      - LocationPreference: {id: ban, resource: pdu, node: n1, score: -INFINITY}
    concludes: [{BannedFencingDevice: [pdu, n1]}]
  silent:
    - changed: {LocationPreference: {score: -100}}
    - changed: {LocationPreference: {role: PROMOTED}}
    - changed: {LocationPreference: {resource: web}}
    - changed: {Resource: {standard: ocf}}

"A node does not use a fencing device whose group or clone is banned from it":
  fires:
    given:
      - Resource: {id: "pdu:0", baseName: pdu, parent: pdus, outermost: pdus, standard: stonith}
      - LocationPreference: {id: ban, resource: pdus, node: n1, score: -INFINITY}
    concludes: [{BannedFencingDevice: [pdu, n1]}]
  silent:
    - changed: {LocationPreference: {score: -100}}
    - changed: {LocationPreference: {role: PROMOTED}}
    - changed: {Resource: {outermost: others}}

"A node whose fencing devices may not be used counts as one without a device":
  fires:
    given: [{NoUsableFencingDevice: n1}]
    concludes: [{NoFencingDevice: n1}]
  silent:
    - without: NoUsableFencingDevice
