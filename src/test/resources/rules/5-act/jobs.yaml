"Without quorum, a timer's stop does not wait for its job":
  fires:
    given: [{Quorum: {held: false}}, {TimerUnit: nightly}, {Active: [nightly, n1, STARTED]}]
    concludes: [{InterruptsJob: [nightly, n1]}]
  silent:
    - changed: {Quorum: {held: true}}
    - changed: {TimerUnit: {resource: other}}

"The stop of a timer's foreign copy does not wait for its job":
  fires:
    given: [{TimerUnit: nightly}, {ForeignCopy: [nightly, n2]}]
    concludes: [{InterruptsJob: [nightly, n2]}]
  silent:
    - changed: {ForeignCopy: {resource: web}}

"The stop of a multiply active timer does not wait for its job":
  fires:
    given: [{TimerUnit: nightly}, {MultiplyActive: nightly}, {Active: [nightly, n1, STARTED]}]
    concludes: [{InterruptsJob: [nightly, n1]}]
  silent:
    - changed: {MultiplyActive: {resource: web}}

"A timer's job does not delay the recovery of another resource":
  fires:
    given: [{TimerUnit: nightly}, {BeingRecovered: [nightly, n1, STARTED, db]}]
    concludes: [{InterruptsJob: [nightly, n1]}]
  silent:
    - changed: {BeingRecovered: {cause: nightly}}
    - changed: {BeingRecovered: {resource: web}}

"A timer makes up for a missed run on the node where it last ran":
  fires:
    given:
      - TimerUnit: nightly
      - LastLocation: {resource: nightly, node: n1}
      - LastStart: [nightly, n1, 100]
    concludes: [{CatchesUp: [nightly, n1]}]
  silent:
    - changed: {LastLocation: {node: n2}}
    - with: {FencedSinceStart: [nightly, n2]}
    - with: {LastStart: [nightly, n2, 150]}
    - with: {Unclean: n2}

"A timer that runs on several nodes makes up for the missed runs of each":
  fires:
    given:
      - TimerUnit: "trim:0"
      - Resource: {id: "trim:0", outermost: trims}
      - CloneOptions: {resource: trims, max: 2}
      - Node: n1
    concludes: [{CatchesUp: ["trim:0", n1]}]
  silent:
    - changed: {CloneOptions: {max: 1}}
