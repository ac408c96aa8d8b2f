# A daemon kept crashing in a pair without fencing, and the status did not offer a confirmation.
seed 8200439, members 2, workers 0, two-links, network-check, safe-twice
62.2s device-hangs leader for 215s
74.5s power-loss n2 for 215s
76.6s pause-event-loop n1 for 0.9s
77.6s device-hangs n1 for 215s
270s on fault lose-packets subject for 4.8s
270s on assignment fade-link subject used for 0.6s
270.1s restart host
270.4s on daemon-start power-loss leader for 14.6s
278.92s configure n2 unmark
279.217s configure n1 parameters=2
280.5s cleanup n1 proxy
287s pause-daemon n1 for 0.4s
308s configure n2 signer
317.5s follow-status leader
482.7s separate n1 n2 for 1.818s
484.1s configure n1 unmark
490s crash-loop leader
500.4s configure n2 unmark
506.9s kill-service host web
reaches "is lost and the rules do not fence it: nothing is started here"
reaches "the cluster waits"
reaches "confirms that * is down"
