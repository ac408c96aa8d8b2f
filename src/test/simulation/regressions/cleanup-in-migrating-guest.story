# A probe in a guest node waited for the move of its connection, which waited for the probe.
seed 11730, members 3, workers 1, promotable, guest-node, live-migration, spare-machines
480s on operation kill-daemon subject
483.3s shut-down hypervisor for 6.7s
485s cleanup w1 db
reaches "cleanup of db"
reaches "agent: migrate vm" within 2s
