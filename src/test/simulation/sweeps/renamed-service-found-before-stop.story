# Guards no fix: the steps missed the situation below with this seed and the next four.
# A probe finds a service under its new name, just before the former name is stopped.
seed 3701079, members 2, workers 0, device-delay, priority-delay, snapshots, validator
25s configure-for-good n1 base+on-fail=fence+no-quorum-policy=fence+enable-startup-probes=false+multiple-active=stop_unexpected
60s on election wipe-disk subject
60s on operation read-only-disk leader for 3.4s
60s on election read-only-disk n2 for 19.8s
68.4s configure leader base+on-fail=fence+no-quorum-policy=fence+enable-startup-probes=false+multiple-active=stop_unexpected+maintenance-mode=true
72.4s shut-down leader for 215s
74.4s move-if-unmanaged n1 web
74.7s confirm-off leader
83.2s shut-down n1 for 22.9s
86.6s configure-for-good leader base+on-fail=fence+no-quorum-policy=fence+enable-startup-probes=false+multiple-active=stop_unexpected
270s on election power-loss leader for 0.8s
270s on fencing agent-fails subject monitor for 34.3s
270.1s kill-daemon leader
272.9s confirm-off n1
278s cleanup leader vip2
281.6s agent-fails leader start for 18.6s
293.3s on fencing configure leader base+on-fail=fence+no-quorum-policy=fence+enable-startup-probes=false+multiple-active=stop_unexpected
294.3s separate n1 n2 for 28.2s
472.5s configure leader base+on-fail=fence+no-quorum-policy=fence+enable-startup-probes=false+multiple-active=stop_unexpected+maintenance-mode=true
478.5s move-if-unmanaged n2 web
480s power-loss n1 for 29.4s
481.5s configure leader base+on-fail=fence+no-quorum-policy=fence+enable-startup-probes=false+multiple-active=stop_unexpected+maintenance-mode=true+rename
484.6s configure-for-good leader base+on-fail=fence+no-quorum-policy=fence+enable-startup-probes=false+multiple-active=stop_unexpected+rename
510.4s set-attribute n2
511.4s wipe-disk n2
