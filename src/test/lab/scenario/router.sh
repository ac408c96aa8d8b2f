# The `reach` address is silent for 10 s, as a failed router is. Nothing may move.
stack=drover
expect=steady timeout=20 fenceable=''
event() {
  nft -f - <<RULES
table ip router {
chain input {
type filter hook input priority 0; policy accept;
iifname "service" ip daddr $POWER_ADDRESS tcp dport $POWER_PORT drop
}
}
RULES
  sleep 10
  nft delete table ip router
}
