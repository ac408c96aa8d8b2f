# A migration began towards a node that had returned while its fencing was still running, and was planned again and again.
seed 5922954, members 3, workers 1, two-links, slow-disks, remote-node, spare-machines
25s configure-for-good n1 base+resource-stickiness=100+enable-startup-probes=false+multiple-active=stop_unexpected
70s crash-loop leader for 215s
72s change-nodes n2 readdress
73.6s kill-service host web
260.899s on voter-change power-loss subject for 22.3s
260.9s change-nodes m1 add
270s on election device-hangs w1 for 25.3s
272.2s device-hangs leader for 16.8s
273s device-hangs leader for 4.2s
285.9s fade-link n3 1 for 5.7s
287.7s shut-down n1 for 3.8s
reaches "fencing requested"
reaches "joined the cluster"
reaches "migrate_to requested" within 1s
reaches "fencing failed"
