# Guards no fix: the steps missed the situation below with this seed and the next four.
# The leader's daemon is killed while it removes a voter, and the third member has lost its log. A member must lead afterwards.
# The change is now rejected while a vote is missing; NodeChangesTest guards that.
seed 5721190, members 2, workers 1, two-links, promotable, device-delay, fencing-off, slow-disks, guest-node, live-migration, spare-machines
60s on voter-change move n2 web
60s on fencing cleanup leader address
60s agent-fails n1 promote for 16.3s
60s agent-fails n2 promote for 10.6s
60s agent-fails w1 promote for 12s
60.1s standby primary for 20.9s
62.6s shut-down leader for 17.4s
64.8s change-nodes p1 add
68.2s move leader web
72s move w1 web
74.9s drop-sent leader 0 for 4.1s
79s shut-down n1 for 3.1s
83s move leader web
100s power-on n1
100s power-on n2
100s power-on w1
105.4s follow-status leader
261.7s change-nodes n1 readdress
270s device-fails n2 for 11.3s
270s agent-hangs n1 promote for 23.9s
270s agent-hangs w1 promote for 13.3s
270.1s wipe-disk n2
270.1s standby primary for 17.8s
271s on voter-change power-loss subject for 215s
279.4s on fencing standby w1 for 17.7s
310s power-on n1
310s power-on n2
310s power-on w1
321.7s follow-status leader
477.499s on voter-change kill-daemon leader
477.5s change-nodes leader remove
482.9s cleanup n2 vm
490s hang-disk leader all
496s move n2 w1
497.2s kill-service host web
501.199s on fault power-loss subject for 11.9s
501.2s change-nodes n1 remove
520s power-on n1
520s power-on n2
520s power-on w1
