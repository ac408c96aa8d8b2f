# The active node loses all network links, and its management controller does not answer. Its watchdog resets it.
fencing=levels
votes=3
expect=moved timeout=120
event() {
  fenceable=$active
  kill -STOP "$(<"$LAB_RUN/controllers/$active/pid")"
  link cut "$active" all
}
restore() { kill -CONT "$(<"$LAB_RUN/controllers/$active/pid")"; }
