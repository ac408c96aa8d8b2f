# The guest's machine has no monitor, and was migrated by hand. Its former host answers the probe first.
seed 1, members 3, workers 1, guest-node
45s configure-for-good n1 base+unmonitored-vm+maintenance-mode=true
70s move-by-hand n2 vm
80s pause-daemon n2 for 0.5s
80s configure-for-good n1 base+unmonitored-vm
120s expect-running n1 web
reaches "vm on *: probe failed"
reaches "vm on *: probe found the resource running"
