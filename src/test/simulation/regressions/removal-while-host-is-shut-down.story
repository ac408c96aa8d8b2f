# The validator is removed while its host is shut down in maintenance. Its address stopped first.
seed 1, members 2, workers 0, validator
60s maintenance n2 for 80s
70s shut-down n2 for 40s
90s configure-for-good n1 base+remove
201s expect-stopped n1 web
reaches "shutdown allowed"
reaches "story: 90s configure-for-good"
reaches "web on *: stop requested"
reaches "agent: stop vip1"
