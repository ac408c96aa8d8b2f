# Guards no fix: the steps missed the situation below with this seed and the next four.
# The cleanup erases the failure, so only its probe shows that the service is dead.
seed 5310668, members 3, workers 1, two-links, promotable, guest-node, live-migration, spare-machines
48.6s configure leader base+maintenance=true
54.6s move-if-unmanaged n3 web
60s on fencing cleanup leader address
60.1s move host web
60.2s decision-throws host
60.6s on assignment cut-link subject used for 19.3s
61s on assignment isolate subject for 10.7s
67.2s change-nodes r remove
71.4s change-nodes m1 readdress
73.2s configure-for-good leader base
77.7s kill-daemon n1
79.8s move host web
108.3s follow-status leader
268.1s configure leader base+rename
270s on operation kill-daemon subject
270s on fencing cleanup leader web
270.1s kill-service host web
270.2s decision-throws host
271.1s change-nodes p1 add
273.3s hang-disk n3 all for 20s
277.1s hang-disk leader all for 21.6s
277.2s cleanup n2 db
285.1s cleanup host web
292.2s pause-event-loop leader for 1.5s
