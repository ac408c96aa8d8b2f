# The host of a booting guest goes into maintenance. The guest was probed without a daemon, and a healthy remote node was fenced.
seed 361, members 2, workers 2, witness, group, remote-node, guest-node
60.1s shut-down n2 for 2.4s
73.2s maintenance n2 for 5.8s
74.2s standby n1 for 215s
reaches "agent: start vm"
reaches "`maintenance` of * is `true`" within 5s
