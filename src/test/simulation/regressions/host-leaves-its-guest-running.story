# The host of a guest is shut down in maintenance, and a rename erases its histories. The running guest counted as off.
seed 1, members 3, workers 1, guest-node
30s configure-for-good leader base+rename
60s configure-for-good leader base+maintenance-mode=true
70s shut-down hypervisor for 30s
80s configure-for-good leader base
