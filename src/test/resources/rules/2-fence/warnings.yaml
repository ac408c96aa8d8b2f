"With fencing enabled, operators are warned of a node that no fencing device can fence":
  fires:
    given: [{ClusterOption: [fencing-enabled, true]}, {NoFencingDevice: n1}, {Resource: web}]
    concludes:
      - NodeWarning:
          - n1
          - "no fencing device can fence this node: when it fails, its services start nowhere else"
          - drover stonith config
          - FENCING_DEVICE_MISSING
          - CONFIGURE_DEVICE
  silent:
    - changed: {ClusterOption: [fencing-enabled, false]}
    - with: {ClusterOption: [fencing-watchdog-timeout, "-1"]}
    - changed: {Resource: {standard: stonith}}
    - with: {NoUsableFencingDevice: n1}

"With fencing enabled, operators are warned of a node whose fencing devices may not be used":
  fires:
    given: [{ClusterOption: [fencing-enabled, true]}, {NoUsableFencingDevice: n1}]
    concludes:
      - NodeWarning:
          - n1
          - "the devices that could fence this node are disabled, or banned from all other nodes: when it fails, its services start nowhere else"
          - drover stonith config
          - FENCING_DEVICE_MISSING
          - ENABLE_DEVICE
  silent:
    - changed: {ClusterOption: [fencing-enabled, false]}
    - with: {ClusterOption: [fencing-watchdog-timeout, "-1"]}

"Operators are warned of a node that could not be fenced in fencing-max-attempts attempts":
  fires:
    given: [{ClusterOption: [fencing-max-attempts, "10"]}, {FencingFailed: [n1, 10]}, {Unclean: [n1, it is lost, 0, true]}]
    concludes:
      - NodeWarning:
          - n1
          - "fencing it fails again and again: nothing that ran there starts elsewhere until it is fenced, or `drover stonith confirm` says that it is off"
          - drover stonith confirm --it-is-off NODE
          - FENCING_FAILED
          - CONFIRM_FENCING
  silent:
    - changed: {FencingFailed: [n1, 9]}
    - changed: {Unclean: [n2, it is lost, 0, true]}

"Operators are warned of a node that has the name of a resource":
  fires:
    given: [{Node: web}, {Resource: web}]
    concludes: [{NodeWarning: [web, "a resource has the same name: commands and events mean only one of them", ""]}]
  silent:
    - changed: {Resource: other}
    - changed: {Resource: {remoteConnection: true}}
    - changed: {Node: {kind: REMOTE}}
