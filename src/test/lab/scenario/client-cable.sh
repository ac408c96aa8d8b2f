# The active node loses only the clients' link. The service must move within 5 s, and no machine may be fenced.
stack=drover
expect=moved timeout=30 longest=5 fenceable=''
# An outage of the previous run that ended less than 10 s ago would count as the same one.
prepare() { sleep 11; }
event() { link cut "$active" service; }
