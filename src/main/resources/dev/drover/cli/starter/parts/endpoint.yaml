# If other nodes get an answer here before a switchover, but not afterwards, the service returns.
x-drover-answers-at: ${endpoint}
