# The clients' link of the active node keeps its carrier, but passes nothing. The service must move within 5 s, without fencing.
stack=drover
expect=moved timeout=30 longest=5 fenceable=''
prepare() { sleep 11; }
event() { ip link set "$active.service" nomaster; }
restore() { ip link set "$active.service" master service; }
