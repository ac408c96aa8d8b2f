"A failed operation leads to what its on-fail option says":
  fires:
    given:
      - ClassifiedResult: [&h {resource: web, operation: monitor, intervalMs: 10000, rc: 1}, FAILURE]
      - Operation: &o {resource: web, name: monitor, intervalMs: 10000, options: {on-fail: standby}}
    concludes:
      - FailureResponse: [*h, STANDBY]
  silent:
    - changed: {ClassifiedResult: {outcome: SUCCESS}}
    - changed: {Operation: {options: {on-fail: fence}}}
    - changed: {Operation: {options: {}}}
    - changed: {Operation: {intervalMs: 20000}}
    - changed: {Operation: {name: start}}
    - changed: {Operation: {resource: other}}
    - with: {InvalidOnFail: [*o]}
    - with: {ToleratedFailure: [*h]}

"A missing agent is a failure even where failures are ignored":
  fires:
    given:
      - ClassifiedResult: [&h {resource: web, operation: start, status: 7}, NOT_INSTALLED]
      - Operation: {resource: web, name: start, options: {on-fail: ignore}}
    concludes:
      - FailureResponse: [*h, RESTART]
  silent:
    - changed: {ClassifiedResult: {outcome: FAILURE}}
    - changed: {Operation: {options: {on-fail: stop}}}
    - changed: {Operation: {name: stop}}

"On-fail fence fences the node where fencing is enabled":
  fires:
    given:
      - ClassifiedResult: [&h {resource: web, operation: monitor, intervalMs: 10000, rc: 1}, FAILURE]
      - Operation: {resource: web, name: monitor, intervalMs: 10000, options: {on-fail: fence}}
      - ClusterOption: [fencing-enabled, true]
    concludes:
      - FailureResponse: [*h, FENCE]
  silent:
    - changed: {ClassifiedResult: {outcome: SUCCESS}}
    - changed: {Operation: {options: {on-fail: stop}}}
    - changed: {Operation: {intervalMs: 20000}}
    - changed: {ClusterOption: [fencing-enabled, false]}
    - with: {ToleratedFailure: [*h]}

"On-fail fence stops the resource where fencing is disabled":
  fires:
    given:
      - ClassifiedResult: [&h {resource: web, operation: monitor, intervalMs: 10000, rc: 1}, FAILURE]
      - Operation: {resource: web, name: monitor, intervalMs: 10000, options: {on-fail: fence}}
      - ClusterOption: [fencing-enabled, false]
    concludes:
      - FailureResponse: [*h, STOP]
  silent:
    - changed: {ClassifiedResult: {outcome: SUCCESS}}
    - changed: {Operation: {options: {on-fail: block}}}
    - changed: {Operation: {intervalMs: 20000}}
    - changed: {ClusterOption: [fencing-enabled, true]}
    - with: {ToleratedFailure: [*h]}

"An interrupted operation is no failure of the service, so its on-fail option does not apply":
  fires:
    given: [{ClassifiedResult: [&i {resource: web, operation: start, status: 4, rc: 1, interrupted: true}, FAILURE]}]
    concludes: [{ToleratedFailure: [*i]}]
  silent:
    - changed: {ClassifiedResult: {result: {resource: web, operation: start, status: 4, rc: 1}}}

"A tolerated failure leads to a restart":
  fires:
    given:
      - ToleratedFailure: [&h {resource: web, operation: monitor, intervalMs: 10000, rc: 1}]
      - ClassifiedResult: [*h, FAILURE]
    concludes:
      - FailureResponse: [*h, RESTART]
  silent:
    - without: ToleratedFailure
    - changed: {ClassifiedResult: {outcome: SUCCESS}}

"A failed stop has the node fenced":
  fires:
    given:
      - RecordedResult: &h {resource: web, operation: stop, rc: 1}
      - ClassifiedResult: [*h, FAILURE]
      - Operation: {resource: web, name: stop}
      - ClusterOption: [fencing-enabled, true]
    concludes:
      - FailureResponse: [*h, FENCE]
  silent:
    - changed: {ClassifiedResult: {outcome: SUCCESS}}
    - changed: {RecordedResult: {operation: start}}
    - changed: {Operation: {options: {on-fail: block}}}
    - changed: {ClusterOption: [fencing-enabled, false]}
    - with: {ToleratedFailure: [*h]}

"A failed stop blocks the resource where fencing is disabled":
  fires:
    given:
      - RecordedResult: &h {resource: web, operation: stop, rc: 1}
      - ClassifiedResult: [*h, FAILURE]
      - Operation: {resource: web, name: stop}
      - ClusterOption: [fencing-enabled, false]
    concludes:
      - FailureResponse: [*h, BLOCK]
  silent:
    - changed: {ClassifiedResult: {outcome: SUCCESS}}
    - changed: {RecordedResult: {operation: start}}
    - changed: {Operation: {options: {on-fail: ignore}}}
    - changed: {ClusterOption: [fencing-enabled, true]}
    - with: {ToleratedFailure: [*h]}

"A failed demotion leads to what the promoted monitor's on-fail option says":
  fires:
    given:
      - RecordedResult: &h {resource: db, operation: demote, rc: 1}
      - ClassifiedResult: [*h, FAILURE]
      - Operation: {id: demote, resource: db, name: demote}
      - Operation:
          id: monitor
          resource: db
          name: monitor
          intervalMs: 10000
          options: {role: Promoted, on-fail: stop}
    concludes:
      - FailureResponse: [*h, STOP]
  silent:
    - with: {ToleratedFailure: [*h]}
    - changed: {ClassifiedResult: {outcome: SUCCESS}}
    - changed: {RecordedResult: {operation: promote}}
    - changed: {Operation: {id: demote, options: {on-fail: restart}}}
    - changed: {Operation: {id: monitor, intervalMs: 0}}
    - changed: {Operation: {id: monitor, options: {role: Unpromoted, on-fail: stop}}}
    - changed: {Operation: {id: monitor, options: {role: Promoted, on-fail: stop, enabled: false}}}
    - changed: {Operation: {id: monitor, options: {role: Promoted, on-fail: demote}}}
    - changed: {Operation: {id: monitor, options: {role: Promoted}}}
    - with: {ToleratedFailure: [*h]}

"A failed demotion that inherits on-fail fence stops the resource where fencing is disabled":
  fires:
    given:
      - RecordedResult: &h {resource: db, operation: demote, rc: 1}
      - ClassifiedResult: [*h, FAILURE]
      - Operation: {id: demote, resource: db, name: demote}
      - Operation: {id: monitor, resource: db, name: monitor, intervalMs: 10000, options: {role: Promoted, on-fail: fence}}
      - ClusterOption: [fencing-enabled, "false"]
    concludes:
      - FailureResponse: [*h, STOP]
  silent:
    - with: {ToleratedFailure: [*h]}
    - changed: {ClusterOption: [fencing-enabled, "true"]}
    - changed: {Operation: {id: demote, options: {on-fail: restart}}}
    - changed: {Operation: {id: monitor, options: {role: Promoted, on-fail: block}}}
    - changed: {Operation: {id: monitor, options: {role: Unpromoted, on-fail: fence}}}
    - changed: {Operation: {id: monitor, options: {role: Promoted, on-fail: fence, enabled: false}}}

"Any other failure leads to a restart":
  fires:
    given:
      - RecordedResult: &h {resource: db, operation: demote, rc: 1}
      - ClassifiedResult: [*h, FAILURE]
      - Operation: {resource: db, name: demote}
    concludes:
      - FailureResponse: [*h, RESTART]
  silent:
    - changed: {ClassifiedResult: {outcome: SUCCESS}}
    - changed: {Operation: {options: {on-fail: block}}}
    - changed: {Operation: {resource: other}}
    - changed: {RecordedResult: {operation: stop}}
    - with:
        Operation: {id: m, resource: db, name: monitor, intervalMs: 10000, options: {role: Promoted, on-fail: stop}}

"A stop cannot have on-fail standby, demote or stop":
  fires:
    given:
      - Operation: &o {resource: web, name: stop, options: {on-fail: standby}}
    concludes:
      - InvalidOnFail: [*o]
  silent:
    - changed: {Operation: {options: {on-fail: block}}}
    - changed: {Operation: {name: start}}

"Only a promotion and a promoted monitor can have on-fail demote":
  fires:
    given:
      - Operation: &o {resource: web, name: monitor, intervalMs: 10000, options: {on-fail: demote}}
    concludes:
      - InvalidOnFail: [*o]
  silent:
    - changed: {Operation: {options: {on-fail: demote, role: Promoted}}}
    - changed: {Operation: {options: {on-fail: restart}}}
    - changed: {Operation: {name: promote}}

"A primitive outside of a container cannot have on-fail restart-container":
  fires:
    given:
      - Operation: &o {resource: web, name: start, options: {on-fail: restart-container}}
    concludes:
      - InvalidOnFail: [*o]
  silent:
    - changed: {Operation: {options: {on-fail: restart}}}
    - with: {ConfiguredPrimitive: {name: web, hasLauncher: true}}
