# Nothing starts before the watchdog has reset a node that hangs and is cut off. (Pacemaker 5721ddc609)
seed 1, members 3, workers 0, watchdogs
60s isolate n3 for 90s
64s pause-daemon n3 for 31s
reaches "no fencing device for"
reaches "the watchdog resets this machine"
reaches "fencing succeeded"
reaches "agent: start web"
