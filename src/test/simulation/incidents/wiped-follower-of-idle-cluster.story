# No new entry reveals that a log is gone. (RATIS-2523)
seed 1, members 3, workers 0
100s wipe-disk n1
130s wipe-disk n2
160s wipe-disk n3
reaches "is a member"
reaches "story: 130s wipe-disk"
reaches "is a member"
reaches "story: 160s wipe-disk"
reaches "is a member"
