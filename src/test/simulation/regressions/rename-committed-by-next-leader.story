# The next leader commits a rename. It started the new name, which is not probed on the host, before the old one had stopped.
seed 3903448, members 3, workers 0
60.6s move n2 web
270s on daemon-start power-loss subject for 215s
270.1s kill-and-start-slowly host for 15.4s
277.6s configure leader base+migration-threshold=3+shutdown-lock=true+shutdown-lock-limit=30s+concurrent-fencing=false+rename+agent=other
480.1s isolate host for 4.4s
480.8s configure leader base+migration-threshold=3+shutdown-lock=true+shutdown-lock-limit=30s+concurrent-fencing=false+ban-undiscovered=n3
reaches "story: 480.8s configure"
reaches "the state was not replicated, so its actions are not started"
reaches "web-b on *: stop requested"
