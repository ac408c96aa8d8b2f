# The host of the guest shuts down. That ends a service which the cluster may not stop, and is no fencing.
seed 1, members 2, workers 1, witness, guest-node
45s configure-for-good n1 base+is-managed=false
60s shut-down hypervisor for 12s
reaches "agent: stop vm"
reaches "w1: down"
