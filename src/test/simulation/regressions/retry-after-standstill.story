# A leader stands still between two attempts of a device. It then fenced a node that had long returned.
seed 52775, members 5, workers 0
480s device-fails n4 for 26.2s
480.1s isolate n4 for 4.7s
480.2s on fencing pause-daemon leader for 21.8s
reaches "fencing starts here, for"
reaches "story: 480.2s on fencing pause-daemon" within 1s
reaches "rejoined the cluster (daemon kept running)"
reaches "fencing failed here"
