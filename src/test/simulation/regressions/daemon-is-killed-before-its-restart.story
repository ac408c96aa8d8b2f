# A kill counts as a crash although a restart was requested, so the third exit justifies the fencing.
seed 6201302, members 2, workers 0, witness
87.4s pause-event-loop bystander for 16s
89.5s restart bystander
102.5s crash-loop bystander for 19.1s
reaches "story: 89.5s restart"
reaches "counts as lost: its daemon keeps restarting"
reaches "is fenced"
