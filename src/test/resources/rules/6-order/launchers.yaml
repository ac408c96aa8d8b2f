"A resource inside another one starts after it, and stops before it":
  fires:
    given: [{RunsInside: [web, machine]}, {Resource: web}]
    concludes:
      - StartStopOrder: [machine, web, [FIRST_REQUIRES_THEN, FIRST_MUST_RUN], [THEN_REQUIRES_FIRST, NOT_FOR_PROBES]]
  silent:
    - changed: {Resource: {remoteConnection: true}}
    - with: {RemoteConnection: [machine, machine]}
    - with: {ManagementSuspended: web}

"The connection to a guest node starts after the resource that hosts it, and stops before it":
  fires:
    given: [{RunsInside: [vm, machine]}, {RemoteConnection: [vm, vm]}]
    concludes:
      - StartStopOrder: [machine, vm, [FIRST_REQUIRES_THEN, FIRST_MUST_RUN], [THEN_REQUIRES_FIRST, NOT_FOR_PROBES]]
      - TaskOrder: [machine, monitor, vm, stop, [ORDERED, UNLESS_CYCLE]]
  silent:
    - changed: {RemoteConnection: [far, far]}
    - with: {ManagementSuspended: vm}

