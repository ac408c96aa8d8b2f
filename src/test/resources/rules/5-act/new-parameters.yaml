"A service is outdated if its parameters have changed since it started":
  fires:
    given:
      - RecordedResult: &started {resource: web, node: n1, operation: start, operationToRepeat: start, change: RESTART}
      - ResultSinceStart: [web, *started]
    concludes: [{ComparedWithConfiguration: [web, *started]}]
  silent:
    - changed: {RecordedResult: {change: NONE}}
    - changed: {RecordedResult: {change: UNKNOWN}}
    - changed: {RecordedResult: {change: PRIVATE_ONLY}}
    - changed: {RecordedResult: {operation: notify, operationToRepeat: notify}}

"A recurring operation is outdated if its parameters have changed since it was scheduled":
  fires:
    given:
      - RecordedResult: &scheduled {resource: web, node: n1, operation: monitor, intervalMs: 10000, change: RELOADABLE}
      - RunningOperation: [web, *scheduled]
      - Operation: &monitor {resource: web, name: monitor, intervalMs: 10000}
      - RecurringOperation: [*monitor]
    concludes: [{ComparedWithConfiguration: [web, *scheduled]}]
  silent:
    - changed: {RecordedResult: {change: NONE}}
    - changed: {RecordedResult: {lastFailure: true}}
    - changed: {Operation: {intervalMs: 20000}}
    - with:
        RecordedResult:
          {number: 1, order: 1, resource: web, node: n1, operation: monitor, intervalMs: 10000, lastFailure: true, change: NONE}

"An outdated service is reloaded if its agent can apply all changes while it runs":
  fires:
    given:
      - RecordedResult: &reloadable {resource: web, node: n1, operation: start, change: RELOADABLE}
      - ComparedWithConfiguration: [web, *reloadable]
    concludes: [{Reload: [web, n1]}]
  silent:
    - changed: {RecordedResult: {change: RESTART}}
    - changed: {RecordedResult: {operation: monitor, intervalMs: 10000}}
    - with: {AgentReplaced: [web, n1]}
    - with: {NotOperated: web}

"An outdated service is started anew if a reload cannot apply the changes":
  fires:
    given:
      - RecordedResult: &fixed {resource: web, node: n1, operation: start, change: RESTART}
      - ComparedWithConfiguration: [web, *fixed]
    concludes: [{RedoOperation: [web, start, 0]}]
  silent:
    - changed: {RecordedResult: {change: RELOADABLE}}
    - changed: {RecordedResult: {operation: monitor, intervalMs: 10000}}
    - with: {Failed: {resource: web, node: n1, mustStop: true}}

"An outdated recurring operation is scheduled again, without disturbing the service":
  fires:
    given:
      - RecordedResult: &outdated {resource: web, node: n1, operation: monitor, intervalMs: 10000, change: RELOADABLE}
      - ComparedWithConfiguration: [web, *outdated]
    concludes: [{RescheduleRecurring: [web, *outdated]}]
  silent:
    - changed: {RecordedResult: {operation: start, intervalMs: 0}}

"The failures of an outdated service or operation do not count against its new parameters":
  fires:
    given:
      - RecordedResult: &former {resource: web, node: n1, operation: start, change: RESTART}
      - ComparedWithConfiguration: [web, *former]
      - RecordedFailCount: {resource: web, node: n1, count: 2}
    concludes: [{ClearFailCount: [web, n1, it failed with other parameters]}]
  silent:
    - changed: {RecordedFailCount: {node: n2}}
    - changed: {RecordedFailCount: {count: 0}}
    - with: {Failed: [web, n1]}
    - with: {BlockingFailure: [web, n1]}
    - with: {Unclean: n1}
