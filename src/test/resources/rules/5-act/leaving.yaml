"An online node that asked to leave is shut down, unless it is fenced":
  fires:
    given: [{ShutdownRequested: n1}, {Node: n1}, {Online: n1}]
    concludes: [{ShutDownNode: n1}]
  silent:
    - changed: {Node: {kind: REMOTE}}
    - changed: {Online: n2}
    - with: {Fence: n1}

"A remote or guest node that asked to leave is shut down although the cluster does not manage its connection":
  fires:
    given:
      - WorkerSession: [far, CONNECTED]
      - NodeAttribute: [far, shutdown, "1767225600"]
      - RemoteConnection: [far, far]
      - NotOperated: far
    concludes: [{ShutDownNode: far}]
  silent:
    - changed: {WorkerSession: [far, LOST]}
    - with: {Fence: far}
