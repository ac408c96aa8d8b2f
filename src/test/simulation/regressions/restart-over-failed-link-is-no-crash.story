# The notice of an orderly restart arrives over the second link.
seed 5203469, members 3, workers 0, two-links, group, promotable, fencing-off, power-check
55s protect host web
70.5s cut-link bystander 0 for 3.4s
70.6s restart bystander
77.6s crash-loop bystander for 7.4s
80.8s block-replication bystander for 23.1s
reaches "story: 70.5s cut-link"
reaches "its daemon has exited and has 4* s to return" within 2s
reaches "story: 77.6s crash-loop"
