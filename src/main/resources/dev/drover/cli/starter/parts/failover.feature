Scenario: The active machine loses power, and returns as a backup
  When node ${first} loses power
  Then node ${first} was fenced
  And ${service} was started
  When node ${first} comes up
  Then ${service} does not run on ${first}
  And ${service} was not stopped

Scenario: Nothing takes over from a machine that cannot be turned off
  When fencing devices ${devices-of-first} fail
  And node ${first} stops answering
  Then ${service} does not run on ${others}
