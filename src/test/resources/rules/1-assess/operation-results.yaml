"An operation under way has no result yet":
  fires:
    given:
      - RecordedResult: &h {resource: web, operation: start, status: -1, changedAt: 100}
    concludes:
      - ClassifiedResult: [*h, PENDING]
  silent:
    - changed: {RecordedResult: {status: 0}}
    - changed: {RecordedResult: {operation: notify}}
    - with: {RecordedResult: {resource: web, operation: start, rc: 1, lastFailure: true, changedAt: 100}}

"A probe that cannot even run shows that the resource is not there":
  fires:
    given:
      - RecordedResult: &h {resource: web, operation: probe, rc: 5, expected: 7}
    concludes:
      - ClassifiedResult: [*h, UNRUNNABLE_PROBE]
  silent:
    - changed: {RecordedResult: {status: -1}}
    - changed: {RecordedResult: {operation: start}}
    - changed: {RecordedResult: {rc: 1}}
    - changed: {RecordedResult: {inBundle: true}}
    - with: {ExpiredFailure: [*h]}

"A result that was expected is a success":
  fires:
    given:
      - RecordedResult: &h {resource: db, operation: monitor, intervalMs: 10000, rc: 8, expected: 8}
    concludes:
      - ClassifiedResult: [*h, SUCCESS]
  silent:
    - changed: {RecordedResult: {expected: 0}}
    - changed: {RecordedResult: {status: 2}}
    - changed: {RecordedResult: {rc: 1, expected: 1}}
    - changed: {RecordedResult: {rc: 7, expected: 7}}

"A probe that finds the resource running, or stopped, is a success":
  fires:
    given:
      - RecordedResult: &h {resource: web, operation: probe, rc: 0, expected: 7}
    concludes:
      - ClassifiedResult: [*h, SUCCESS]
  silent:
    - changed: {RecordedResult: {operation: monitor}}
    - changed: {RecordedResult: {expected: 8}}
    - changed: {RecordedResult: {status: 2}}
    - changed: {RecordedResult: {rc: 1}}

"A missing resource is no failure while the resource is unmanaged":
  fires:
    given:
      - RecordedResult: &h {resource: web, operation: monitor, intervalMs: 10000, rc: 7}
      - AcceptedAsFound: {resource: web, baseName: web}
    concludes:
      - ClassifiedResult: [*h, SUCCESS]
  silent:
    - changed: {RecordedResult: {rc: 8}}
    - changed: {RecordedResult: {expected: 7}}
    - changed: {RecordedResult: {operation: probe}}
    - changed: {AcceptedAsFound: {baseName: other}}

"An unexpected result of an action is a failure":
  fires:
    given:
      - RecordedResult: &h {resource: web, operation: monitor, intervalMs: 10000, rc: 7}
    concludes:
      - ClassifiedResult: [*h, FAILURE]
  silent:
    - changed: {RecordedResult: {rc: 1}}
    - changed: {RecordedResult: {expected: 7}}
    - changed: {RecordedResult: {operation: probe}}
    - changed: {RecordedResult: {status: 2}}
    - with: {AcceptedAsFound: [web, web]}
    - with: {ExpiredFailure: [*h]}

"Exit code 0 is a failure if another exit code was expected":
  fires:
    given:
      - RecordedResult: &h {resource: db, operation: monitor, intervalMs: 10000, rc: 0, expected: 8}
    concludes:
      - ClassifiedResult: [*h, FAILURE]
  silent:
    - changed: {RecordedResult: {expected: 0}}
    - changed: {RecordedResult: {operation: probe, expected: 7}}
    - changed: {RecordedResult: {status: 2}}
    - with: {ExpiredFailure: [*h]}

"An exit code that reports an error is a failure that a restart may recover":
  fires:
    given:
      - RecordedResult: &h {resource: web, operation: start, rc: 1}
    concludes:
      - ClassifiedResult: [*h, FAILURE]
  silent:
    - changed: {RecordedResult: {rc: 0}}
    - changed: {RecordedResult: {rc: 3}}
    - changed: {RecordedResult: {rc: 5}}
    - changed: {RecordedResult: {status: 2}}
    - with: {ExpiredFailure: [*h]}

"An agent that is missing, unfit or not permitted will not work on this node":
  fires:
    given:
      - RecordedResult: &h {resource: web, operation: start, rc: 5}
    concludes:
      - ClassifiedResult: [*h, HARD_FAILURE]
  silent:
    - changed: {RecordedResult: {rc: 1}}
    - changed: {RecordedResult: {rc: 3, intervalMs: 10000}}
    - changed: {RecordedResult: {operation: probe}}
    - changed: {RecordedResult: {status: 2}}
    - with: {ExpiredFailure: [*h]}

"An agent that is configured wrongly will not work anywhere":
  fires:
    given:
      - RecordedResult: &h {resource: web, operation: start, rc: 6}
    concludes:
      - ClassifiedResult: [*h, FATAL_FAILURE]
  silent:
    - changed: {RecordedResult: {rc: 5}}
    - changed: {RecordedResult: {status: 2}}
    - with: {ExpiredFailure: [*h]}

"An operation that ended without an exit code is a failure":
  fires:
    given:
      - RecordedResult: &h {resource: web, operation: start, status: 2, rc: 1}
    concludes:
      - ClassifiedResult: [*h, FAILURE]
  silent:
    - changed: {RecordedResult: {status: 1}}
    - changed: {RecordedResult: {operation: notify}}
    - changed: {RecordedResult: {operation: probe, rc: 5}}
    - with: {ExpiredFailure: [*h]}

"An operation that ended with a hard error rules out its node":
  fires:
    given:
      - RecordedResult: &h {resource: web, operation: start, status: 10, rc: 1}
    concludes:
      - ClassifiedResult: [*h, HARD_FAILURE]
  silent:
    - changed: {RecordedResult: {status: 9}}
    - changed: {RecordedResult: {operation: notify}}
    - changed: {RecordedResult: {operation: probe, rc: 5}}
    - with: {ExpiredFailure: [*h]}

"An operation that ended with a fatal error rules out every node":
  fires:
    given:
      - RecordedResult: &h {resource: web, operation: start, status: 6, rc: 6}
    concludes:
      - ClassifiedResult: [*h, FATAL_FAILURE]
  silent:
    - changed: {RecordedResult: {status: 5}}
    - changed: {RecordedResult: {operation: notify}}
    - changed: {RecordedResult: {operation: probe, rc: 5}}
    - with: {ExpiredFailure: [*h]}

"An agent that is not installed rules out the node":
  fires:
    given:
      - RecordedResult: &h {resource: web, operation: start, status: 7, rc: 5}
    concludes:
      - ClassifiedResult: [*h, NOT_INSTALLED]
  silent:
    - changed: {RecordedResult: {status: 6}}
    - changed: {RecordedResult: {operation: notify}}
    - changed: {RecordedResult: {operation: probe}}
    - with: {HarmlessStopFailure: [*h]}

"A stop without an installed agent has nothing to stop if the start had no agent either":
  fires:
    given:
      - RecordedResult: {historyId: web@a, resource: web, operation: start, status: 7, rc: 5}
      - RecordedResult: &h {historyId: web@a, resource: web, operation: stop, status: 7, rc: 5, order: 1}
    concludes:
      - HarmlessStopFailure: [*h]
  silent:
    - without: {RecordedResult: {operation: start}}
    - changed: {RecordedResult: {operation: stop, status: 2}}
    - with: {RecordedResult: {historyId: web@a, resource: web, operation: monitor, intervalMs: 10000, rc: 0}}
    - with: {RecordedResult: {historyId: web@a, resource: web, operation: start, status: -1}}

"A stop that has nothing to stop is a success":
  fires:
    given:
      - RecordedResult: &h {historyId: web@a, resource: web, operation: stop, status: 7, rc: 5}
      - HarmlessStopFailure: [*h]
    concludes:
      - ClassifiedResult: [*h, SUCCESS]
  silent:
    - without: HarmlessStopFailure
