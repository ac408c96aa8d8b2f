# A node that is being removed was lost after its stops. The removal waited for a fencing that nobody needed.
seed 11184, members 3, workers 2, remote-node, guest-node, spare-machines
82.8s change-nodes leader readdress
269.399s on fault kill-daemon leader
269.4s change-nodes leader remove
reaches "is being removed"
reaches "story: 269.399s on fault kill-daemon" within 1s
reaches "was removed from the cluster"
