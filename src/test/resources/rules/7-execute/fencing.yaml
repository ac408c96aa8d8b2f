"Fencing a node is tried fencing-max-attempts times in a row":
  fires:
    given: [{ClusterOption: [fencing-max-attempts, 10]}]
    concludes: [{ExecutionLimit: [FENCING_ATTEMPTS, 10]}]
  silent:
    - changed: {ClusterOption: {value: 0}}

"A fencing device may take fencing-timeout":
  fires:
    given: [{ClusterOption: [fencing-timeout, 60s]}]
    concludes: [{FencingTimeout: 60000}]
  silent:
    - changed: {ClusterOption: {value: 0}}

"Fencing waits for fencing-watchdog-timeout until the watchdog of a node without a fencing device has reset it":
  fires:
    given: [{ClusterOption: [fencing-enabled, true]}, {ClusterOption: [fencing-watchdog-timeout, 30s]}]
    concludes: [{WatchdogTimeout: 30000}]
  silent:
    - changed: {ClusterOption: [fencing-enabled, false]}
    - changed: {ClusterOption: [fencing-watchdog-timeout, "0"]}
    - changed: {ClusterOption: [fencing-watchdog-timeout, "-1"]}
    - with: {LeftToPacemaker: ""}

"With a fencing-watchdog-timeout below zero, fencing waits as long as a watchdog needs":
  fires:
    given: [{ClusterOption: [fencing-enabled, true]}, {ClusterOption: [fencing-watchdog-timeout, "-1"]}]
    concludes: [{WatchdogTimeout: -1}]
  silent:
    - changed: {ClusterOption: [fencing-enabled, false]}
    - changed: {ClusterOption: [fencing-watchdog-timeout, "0"]}
    - changed: {ClusterOption: [fencing-watchdog-timeout, 30s]}
    - with: {LeftToPacemaker: ""}
