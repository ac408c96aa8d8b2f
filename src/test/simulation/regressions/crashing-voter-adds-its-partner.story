# The only voter keeps crashing, and adds its partner meanwhile. The partner had given it up before, and never fenced it.
seed 3905652, members 2, workers 0, two-links, slow-disks
25s configure-for-good n1 base+on-fail=block+start-on-fail=block
58.7s configure leader base+on-fail=block+start-on-fail=block+agent=other+rename
60s on voter-change isolate subject for 215s
60s on assignment fade-link n1 used for 0.1s
60s on fencing cleanup leader web
60.1s wipe-disk host
77.5s kill-daemon host
268.9s configure leader base+on-fail=block+start-on-fail=block+agent=other
280s crash-loop host for 215s
282.9s kill-service host web
285.9s configure leader base+on-fail=block+start-on-fail=block
reaches "story: 280s crash-loop"
reaches "cannot continue alone: it has no vote"
reaches "fencing * done"
