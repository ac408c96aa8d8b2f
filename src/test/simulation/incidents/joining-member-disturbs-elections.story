# A member joins again and again with an old or no log. (Pacemaker ae899e8515)
seed 1, members 3, workers 0
60s kill-daemon n1
61s apply n2
66s wipe-disk n1
71s kill-daemon n1
76s restart n1
reaches "story: 66s wipe-disk"
reaches "story: 71s kill-daemon"
reaches "is a member"
