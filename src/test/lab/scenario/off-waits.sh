# The active node of a pair without fencing and without marks loses power. The other one must start nothing.
fencing=disabled
nodes=2
expect=nothing timeout=20
event() { power off "$active"; }
