# A removed resource is cleaned up while its daemon restarts. It was forgotten, and kept running.
seed 4403398, members 4, workers 0, two-links, slow-agents, priority-delay, slow-disks
25s configure-for-good n1 base+migration-threshold=1+start-on-fail=block+shutdown-lock=true+start-failure-is-fatal=false+migration-threshold=3
60.1s move host web
62.7s restart host
77s configure leader base+migration-threshold=1+start-on-fail=block+shutdown-lock=true+start-failure-is-fatal=false+migration-threshold=3+prefer=n3
77.7s kill-daemon n2
82.9s configure leader base+migration-threshold=1+start-on-fail=block+shutdown-lock=true+start-failure-is-fatal=false+migration-threshold=3+agent=other+agent=other
270.1s kill-and-start-slowly host for 9.8s
270.7s on daemon-start fade-link leader 0 for 25.1s
275.6s configure leader base+migration-threshold=1+start-on-fail=block+shutdown-lock=true+start-failure-is-fatal=false+migration-threshold=3+remove
279.8s cleanup n4 web
287.5s agent-hangs leader start for 24.7s
322.1s follow-status leader
reaches "daemon ends"
reaches "cleanup of web" within 10s
reaches "web on *: stop requested"
