# The active node loses only the cluster's own link. Nothing may move.
stack=drover
expect=steady timeout=15 fenceable=''
event() { link cut "$active" cluster; }
