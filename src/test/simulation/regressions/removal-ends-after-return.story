# The leader loses power while it removes a member that shuts down. The removal ended after both had returned, and was final.
seed 41525, members 2, workers 0
480s on voter-change power-loss leader for 13.4s
480.1s shut-down host for 25.8s
reaches "shutdown allowed"
reaches "power off" within 0.1s
reaches "is a member"
