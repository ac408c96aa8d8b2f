# The machine was migrated by hand. The end of its former host is not the end of the guest.
seed 1, members 3, workers 1, guest-node, live-migration
25s move n3 vm
55s configure-for-good n1 base+maintenance-mode=true
70s move-by-hand n2 vm
80s power-loss n3 for 5s
120s configure-for-good n1 base+prefer=n1
reaches "story: 70s move-by-hand"
reaches "story: 80s power-loss"
reaches "vm on *: probe found the resource running"
