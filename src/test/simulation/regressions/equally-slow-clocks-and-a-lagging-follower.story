# All clocks were behind by as much as the follower lagged. Its old blocks seemed new, and ended the wait.
seed 1, file src/test/simulation/validators/peer-and-citizen.yaml, any-faults
60s wrong-clock pcmk1 -60 for 200s
60s wrong-clock pcmk2 -60 for 200s
60s lag bystander 32 for 200s
140s power-loss host for 130s
reaches "power off"
reaches "waits for a block made after" within 60s
reaches "votes at the height"
