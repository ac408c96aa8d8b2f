# The leader of three stopped the citizen to make room for a validator whose start still waited for fencing.
seed 1, members 2, workers 0, witness, validator
29s device-fails n2 for 100s
30s power-loss n2 for 400s
120s expect-running n1 spare
120s expect-stopped n1 web
240s expect-running n1 web
reaches "fencing failed"
reaches "story: 120s expect-running"
reaches "fencing succeeded"
