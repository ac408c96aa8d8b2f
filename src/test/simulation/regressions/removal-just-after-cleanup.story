# A cleanup has erased the history of a member of a group, which is then removed. The members stopped in the wrong order.
seed 1, members 3, workers 0, group
60s on "cleanup of app" configure leader base+remove-group
60s cleanup leader app
reaches "cleanup of app"
reaches "changed the configuration" within 0.05s
reaches "agent: stop app"
reaches "agent: stop disk"
