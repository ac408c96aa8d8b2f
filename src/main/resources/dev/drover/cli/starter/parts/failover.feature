Scenario: The active machine loses power, and returns as a backup
  When node ${first} loses power
  Then node ${first} was fenced
  And ${service} was started
  When node ${first} comes up
  Then ${service} does not run on ${first}
  And ${service} was not stopped

%unless watchdogs
Scenario: Nothing takes over from a machine that cannot be turned off
  %include silent-machine.feature
  Then ${service} does not run on ${others}
%end
%if watchdogs
Scenario: The watchdog fences a machine that nothing else can turn off
  %include silent-machine.feature
  Then node ${first} was fenced
  And ${service} was started
%end
