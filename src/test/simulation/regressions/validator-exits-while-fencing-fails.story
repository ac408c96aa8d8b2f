# A power failure takes the backup and its management controller. The validator exited later, and stayed down on a healthy machine.
seed 1, members 2, workers 0, validator, priority-delay, power-check
29s device-fails n1 for 400s
30s power-loss n1 for 400s
100s kill-service n2 web
180s expect-running n2 web
180s protect n2 web
reaches "fencing * failed"
reaches "web dies"
reaches "agent: start web" within 30s
