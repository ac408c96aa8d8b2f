# A member that restarted while it was being added had a log but no vote, and never asked for one.
seed 60437, members 3, workers 0, promotable
60s on voter-change kill-daemon subject
60s on daemon-start kill-daemon n3
60.1s wipe-disk n1
63s kill-daemon n1
