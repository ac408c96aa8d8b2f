# A stop hangs, and the daemon that runs it ends. (PacketFence issue 2833)
seed 1, members 2, workers 0
59s agent-hangs n2 stop for 60s
59s on operation kill-daemon subject
60s move n1 web
reaches "story: 59s on operation kill-daemon"
reaches "web on *: stop timed out"
reaches "fencing succeeded here"
