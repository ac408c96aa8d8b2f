# A worker is cut off during its shutdown, and fencing fails. A cleanup made it count as stopped.
seed 1, members 3, workers 1, slow-agents
60s agent-hangs w1 stop for 30s
60s device-fails w1 for 35s
61s shut-down w1 for 100s
62s isolate w1 for 60s
75s cleanup n1 web
reaches "w1: fencing failed"
reaches "cleanup of web"
reaches "is fenced"
