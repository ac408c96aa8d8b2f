# Guards no fix: the steps missed the situation below with this seed and the next four.
# A recorded migration was not taken back, because its source was stopping the resource without a leader. The guest then never
# counted as down.
seed 36308, members 2, workers 2, two-links, promotable, slow-agents, remote-node, guest-node, live-migration, spare-machines
60s device-fails host for 21.4s
60.1s restart host
61.1s on daemon-start fade-link subject 0 for 3.5s
68.4s change-nodes p1 add
78s change-nodes p1 add
270s on operation kill-daemon subject
270.1s move host web
275.599s on voter-change isolate leader for 20.3s
275.6s change-nodes m1 add
284s change-nodes r readdress
284.9s maintenance w1 for 7.1s
291.8s isolate n1 for 2.1s
