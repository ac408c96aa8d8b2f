# A cleanup deleted the history of a guest node that is not probed any more, so its group stopped out of order.
seed 230, members 3, workers 1, group, guest-node
62.3s power-loss hypervisor for 24.7s
78.4s move n3 web
480s on election pause-daemon subject for 11.8s
480.1s shut-down leader for 0.2s
485.2s cleanup leader app
490.8s standby leader for 21.8s
reaches "cleanup of app"
reaches "agent: stop app"
reaches "agent: stop disk"
