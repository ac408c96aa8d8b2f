# Guards no fix: the steps missed the situation below with this seed and the next four.
# A provider started while a cleanup hid its running dependent, which then never restarted.
seed 4202436, members 2, workers 0, witness, device-delay, priority-delay, validator, ordered-clones
60s on election pause-daemon leader for 15.9s
60s on assignment fade-link subject used for 7s
60s kill-service host web
60.1s isolate leader for 3.7s
72.3s confirm-off n1
108.4s follow-status leader
270s on fault standby subject for 3.2s
270s on operation partition leader n2,q for 2.4s
270s on assignment cleanup subject worker
281.7s set-attribute q
284.3s configure leader base+ban-undiscovered=n2
291.1s on fencing configure leader base+ban=n2
480s on assignment isolate subject for 20.4s
480s on election cleanup subject worker
480s kill-service host web
480.1s kill-service host vip2
480.8s on assignment drop-sent subject used for 3.6s
482.2s move host web
494s kill-service host web
495.1s fade-link n1 0 for 4.1s
502.9s separate leader q
503.5s configure leader base+target-role=Stopped
508s kill-service host web
