# A demotion began without a leader, and its daemon was killed. The address then started on the demoted instance.
seed 412495, members 4, workers 0, two-links, group, anti-colocation, promotable, watchdogs, slow-disks
60.1s shut-down leader for 3.4s
60.4s on election partition subject n4 for 215s
61s agent-hangs n2 monitor for 27.1s
75s kill-daemon leader
270s on assignment fade-link leader used for 3.8s
270s on election move subject web
270.1s move n4 web
310s power-on n1
310s power-on n2
310s power-on n3
310s power-on n4
480s on election kill-daemon leader
480.1s kill-daemon n1
487.8s partition leader n3 for 4.2s
reaches "the majority is unreachable"
reaches "agent: demote db"
reaches "the daemon ends" within 2s
