# A resource is cleaned up while its removal is not committed yet.
seed 4600050, members 3, workers 2, fencing-off, network-check, snapshots, power-check, remote-node, reconnect-interval, guest-node, live-migration, spare-machines
25s configure-for-good n1 base
60s on daemon-start fade-link leader 0 for 215s
60s on fault hang-disk subject all for 215s
60s kill-service host web
60.1s kill-and-start-slowly host for 15s
60.5s kill-daemon leader
62.3s change-nodes w2 replace
77.5s on fault kill-daemon w1 for 15.5s
100s power-on n1
100s power-on n2
100s power-on n3
100s power-on w1
100s power-on w2
265.5s configure leader base+agent=other
265.7s on operation configure leader base+remove
265.999s on fault power-loss leader for 18.9s
266s change-nodes leader replace
270s on fencing cleanup leader web
270.1s kill-service host web
270.2s decision-throws host
270.3s on operation kill-daemon subject
275s standby host for 215s
285.7s cleanup host web
310s power-on n1
310s power-on n2
310s power-on n3
310s power-on w1
310s power-on w2
316.2s follow-status leader
reaches "cleanup of web"
reaches "web on *: counts as active again"
