"A resource is no longer kept for a node that is back and cannot run it":
  fires:
    given: [{ShutdownLock: [web, n1]}, {Online: n1}, {Placed: [web, "", STOPPED]}]
    concludes: [{DeleteHistoryDirectly: [web, n1]}]
  silent:
    - changed: {Online: n2}
    - changed: {Placed: {node: n1, role: STARTED}}
    - with: {ShutdownRequested: n1}
