# The backup's clock was behind when it confirmed the signer's end. The last block before the halt was later than that end, so the
# signer started on the backup, and voted at the open height again.
seed 1, file src/test/simulation/validators/peer-and-citizen.yaml, any-faults
60s wrong-clock bystander -60 for 150s
72s halt-chain host for 100s
80s power-loss host for 100s
reaches "power off"
reaches "waits for a block made after" within 60s
reaches "votes at the height"
