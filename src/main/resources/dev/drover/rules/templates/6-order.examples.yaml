# Tests the rule alone: what it concludes from the given facts, and which differences keep it silent.

"A resource starts after the one that its option x-NAME names, if both start":
  fires:
    given:
      - Resource: {id: web, options: {x-NAME: db}}
      - Resource: {id: db}
    concludes:
      - Precedes: {first: db, firstTask: start, next: web, nextTask: start, mandatory: false}
  silent:
    - without: {Resource: {id: db}}
