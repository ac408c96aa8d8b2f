# The machine that had signed last started the signer at once after a loss of power. It had lost its newest blocks, and voted
# at their heights again.
seed 1, file src/test/simulation/validators/peer-and-citizen.yaml, any-faults
60s halt-chain host for 120s
66s power-loss host for 30s
reaches "power off"
reaches "joined the cluster (daemon started)" within 90s
reaches "votes at the height"
