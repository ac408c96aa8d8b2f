# The host of a guest is shut down in maintenance, and a rename erases its histories. The running guest counted as off.
seed 1, members 3, workers 1, guest-node
50s configure leader maintenance-mode=true
60s shut-down hypervisor for 60s
70s configure leader maintenance-mode=true+rename
80s configure leader rename
reaches "vm*left running"
reaches "story: 70s configure"
reaches "story: 80s configure"
reaches "web-b on w1"
