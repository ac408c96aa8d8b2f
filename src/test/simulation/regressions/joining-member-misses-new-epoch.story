# A joining member never learned that the survivor of the pair had begun a new epoch.
seed 228, members 2, workers 0, spare-machines
56.7s change-nodes m1 add
60s device-fails host for 23s
60s on fencing isolate subject for 215s
60.1s power-loss host for 11.9s
reaches "fencing * done"
reaches "has a later log"
