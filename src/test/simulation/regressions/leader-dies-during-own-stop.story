# The daemon of the leader dies during its own stop. The next leader counted a failed monitor.
seed 2135, members 3, workers 0, group
60s on fault partition subject n2 for 215s
61.7s partition n3 n1,n3 for 29.5s
270s on operation kill-daemon subject
270s on fault shut-down n1 for 215s
reaches "agent: stop"
reaches "story: 270s on operation kill-daemon" within 1s
