# A node in maintenance does not keep another instance from being promoted.
seed 1, members 2, workers 0, promotable
60s maintenance n2 for 200s
70s kill-service primary db
201s expect-running leader address
reaches "`maintenance` of * is `true`"
reaches "db on *: monitor failed"
reaches "agent: promote db"
reaches "`maintenance` of * is `false`"
