"An active resource has to stop without its ticket, unless its loss-policy is freeze":
  fires:
    given:
      - LacksTicket: {resource: web, policy: stop}
      - Active: [web, n1, STARTED]
    concludes:
      - StopsForTicket: web
  silent:
    - changed: {LacksTicket: {policy: freeze}}

"A resource has to stop for the ticket of one that stops after it":
  fires:
    given:
      - StopsForTicket: disk
      - Part: [disk, disk]
      - Precedes: [machine, stop, disk, stop, true, ""]
      - Part: [machine, machine]
    concludes:
      - StopsForTicket: machine
  silent:
    - changed: {Precedes: {mandatory: false}}
