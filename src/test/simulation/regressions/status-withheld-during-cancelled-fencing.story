# A member restarted while it was being fenced, never learned its partner's version, and so never asked for its vote.
seed 4200737, members 2, workers 0, two-links, device-delay, priority-delay, network-check, snapshots
25s configure-for-good n1 base+stop-on-fail=block+node-action-limit=1
270s on assignment isolate subject for 1s
270s on fencing move leader web
270s kill-service host web
270.1s shut-down n1 for 0.3s
270.6s on assignment fade-link subject used for 3.8s
273.5s restart n2
282.5s decision-throws n1
284s kill-service host web
287.2s move n1 web
290s move n1 web
290.9s crash-loop n2 for 19s
298s kill-service host web
490s hang-disk host all
492.5s kill-service host web
reaches "fence *: it stopped answering during a shutdown"
reaches "is reachable"
reaches "continues without the vote of *: * cannot write to /data: its disk hangs"
