# A split ends in which both nodes have served the client. The second copy must stop, and the client return to the first.
fencing=marked
nodes=2
# Unless the address is announced again, the client keeps sending to the node of the second copy.
expect=steady timeout=8 longest=3
prepare() {
  link part "$active" "$(others "$active")"
  await_takeover
}
event() { heal link join; }
restore() { [[ $(active) == "$active "* ]] || complain "the first copy was not kept"; }
