# Tests the rule alone: what it concludes from the given facts, and which differences keep it silent.

"No more actions are under way than the cluster option x-NAME says":
  fires:
    given:
      - ClusterOption: {name: x-NAME, value: 2}
    concludes:
      - ExecutionLimit: {kind: ACTIONS, maximum: 2}
  silent:
    - changed: {ClusterOption: {value: 0}}
