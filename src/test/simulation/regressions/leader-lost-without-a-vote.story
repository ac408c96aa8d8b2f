# A member without a vote followed its lost leader for ever, and kept its service without quorum.
seed 71708, members 3, workers 0, group, device-delay
60s device-fails n2 for 10.6s
60.1s kill-daemon n2
68.7s standby n2 for 3.4s
73.6s cleanup n3 app
100s power-on n1
100s power-on n2
100s power-on n3
270s on voter-change power-loss leader for 215s
270.1s wipe-disk n3
272.6s cleanup n1 web
reaches "story: 270s on voter-change power-loss"
reaches "the majority is unreachable"
