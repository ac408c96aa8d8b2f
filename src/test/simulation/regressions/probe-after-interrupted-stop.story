# A probe replaced the report of an interrupted stop with a failure of its own.
seed 72281, members 2, workers 0, promotable, slow-agents, slow-disks
60s on fencing isolate subject for 3s
69.6s isolate n1 for 29.6s
73.9s kill-and-start-slowly leader for 4.9s
80.4s kill-and-start-slowly n1 for 14.5s
84.2s shut-down n1 for 7.2s
277.5s set-transient-attribute n1 n1
310s power-on n1
310s power-on n2
480s on election kill-and-start-slowly subject for 13.9s
480.1s shut-down n1 for 3s
493s kill-daemon n1
reaches "agent: stop"
reaches "the daemon ends" within 3s
reaches "probe requested"
