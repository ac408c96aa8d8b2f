# The cables of the former active node are plugged in again after a takeover without fencing. Its copy must stop.
fencing=marked
nodes=2
expect=steady timeout=8
prepare() {
  link cut "$active" all
  await_takeover
}
event() { heal link restore "$active" all; }
