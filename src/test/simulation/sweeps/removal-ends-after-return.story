# Guards no fix: the steps missed the situation below with this seed and the next two.
# The leader loses power while it removes a member that shuts down. The removal ended after both had returned, and was final.
seed 41521, members 2, workers 0
480s on voter-change power-loss leader for 13.4s
480.1s shut-down host for 25.8s
