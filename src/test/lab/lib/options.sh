# Reads the lab's own values of --option; all others are for the stack. Sourced by `run`, which defines `reject`.
# shellcheck shell=bash

# take_options STACK: exports them for the lab's programs, and rejects invalid ones.
take_options() {
  local fencing=${STACK_FENCING:-devices}
  export LAB_WORKLOAD=${STACK_WORKLOAD:-plain} LAB_WATCHDOG=${STACK_WATCHDOG-} LAB_WITNESS=''
  [[ $LAB_WORKLOAD =~ ^(plain|full)$ ]] || reject "\`workload=$LAB_WORKLOAD\`; expected \`plain\` or \`full\`"
  [[ $LAB_WATCHDOG =~ ^([1-9][0-9]{0,2})?$ ]] || reject "\`watchdog=$LAB_WATCHDOG\`; expected 1 to 999 seconds"
  [[ $fencing =~ ^(devices|watchdog|levels|marked|disabled)$ ]] ||
    reject "\`fencing=$fencing\`; expected \`devices\`, \`watchdog\`, \`levels\`, \`marked\` or \`disabled\`"
  [[ ${STACK_SERVICE:-once}/$fencing =~ ^(once/.*|haproxy/marked)$ ]] ||
    reject "\`service=$STACK_SERVICE\`; expected \`once\`, or \`haproxy\` with \`fencing=marked\`"
  [ "$fencing" != marked ] || [ "$LAB_WORKLOAD" = plain ] || reject "\`fencing=marked\` cannot run \`workload=full\`"
  [[ ${STACK_RECORDINGS:-on} =~ ^(on|off)$ ]] || reject "\`recordings=$STACK_RECORDINGS\`; expected \`on\` or \`off\`"
  [[ ${STACK_FENCING_DELAY-} =~ ^([1-9][0-9]?s)?$ ]] || reject "\`fencing_delay=$STACK_FENCING_DELAY\`; expected 1s to 99s"
  [[ ${STACK_REST-} =~ ^([1-9][0-9]{0,2})?$ ]] || reject "\`rest=$STACK_REST\`; expected 1 to 999 seconds"
  [[ ${STACK_FLAP_WATCH-} =~ ^([1-9][0-9]?)?$ ]] || reject "\`flap_watch=$STACK_FLAP_WATCH\`; expected 1 to 99 seconds"
  [[ ${STACK_QUIET-} =~ ^[0-9]{0,3}$ ]] || reject "\`quiet=$STACK_QUIET\`; expected 0 to 999 seconds"
  [[ ${STACK_REPLAY:-on} =~ ^(on|off)$ ]] || reject "\`replay=$STACK_REPLAY\`; expected \`on\` or \`off\`"
  [[ ${STACK_STEPS:-all} =~ ^(all|timed)$ ]] || reject "\`steps=$STACK_STEPS\`; expected \`all\` or \`timed\`"
  [ "$LAB_WORKLOAD" = plain ] || [ "$1" != keepalived ] || reject "the stack \`keepalived\` cannot run \`workload=full\`"
  case ${STACK_WITNESS:-no} in
    no) ;;
    yes) LAB_WITNESS=witness ;;
    *) reject "\`witness=$STACK_WITNESS\`; expected \`yes\` or \`no\`" ;;
  esac
  [ -z "$LAB_WITNESS" ] || [ "$1" = drover ] ||
    reject "\`witness=yes\` needs the stack \`drover\`; hint: use \`--nodes 3\`"
  [ -z "${STACK_FROM-}" ] || [ "$1" = drover ] || reject "\`from=$STACK_FROM\` needs the stack \`drover\`"
  [ -z "${STACK_FROM-}" ] || { [[ $STACK_FROM = /* ]] && [ -x "$STACK_FROM/drover" ]; } ||
    reject "\`from=$STACK_FROM\`; expected the whole path of a checkout, with the program \`drover\`"
  [ "$fencing" = devices ] || [ "$1" = drover ] ||
    reject "\`fencing=$fencing\` needs the stack \`drover\`"
  [[ ! $fencing =~ ^(watchdog|levels)$ ]] || [ -n "$LAB_WATCHDOG" ] ||
    reject "\`fencing=$fencing\`, and no node has a watchdog; hint: add \`--option watchdog=5\`"
}

# reason_against SCENARIO: prints why it cannot run with these options and this number of nodes, or nothing. A scenario
# declares its requirements in lines of their own.
reason_against() {
  local voters=$nodes supported=$LAB/stack/$stack/scenarios
  [ -z "$LAB_WITNESS" ] || voters=$((nodes + 1))
  needs() { grep -qx "$1" "$LAB/scenario/$2.sh"; }
  if [ -e "$supported" ] && [[ " $(<"$supported") " != *" $1 "* ]]; then
    echo "does not apply to the stack \`$stack\`, which runs: $(grep . "$supported" || echo 'only --database')"
  elif needs workload=full "$1" && [ "$LAB_WORKLOAD" != full ]; then
    echo "needs \`--option workload=full\`"
  elif needs from=older "$1" && [ -z "${STACK_FROM-}" ]; then
    echo "tests an upgrade; hint: use \`--option from=DIR\` with a built checkout, stack \`drover\`"
  elif needs stack=drover-package "$1" && [ "$stack" != drover-package ]; then
    echo "upgrades the Debian package; hint: use \`--stack drover-package\`"
  elif needs stack=drover "$1" && [ "$stack" != drover ]; then
    echo "needs \`--stack drover\`"
  elif needs fencing=levels "$1" && [ "${STACK_FENCING-}" != levels ]; then
    echo "needs \`--option fencing=levels\`"
  elif needs fencing=marked "$1" && [ "${STACK_FENCING-}" != marked ]; then
    echo "needs \`--option fencing=marked\`"
  elif needs fencing=disabled "$1" && [ "${STACK_FENCING-}" != disabled ]; then
    echo "needs \`--option fencing=disabled\`"
  elif needs node_timeout=20s "$1" && [ "${STACK_NODE_TIMEOUT-}" != 20s ]; then
    echo "needs \`--option node_timeout=20s\`"
  elif needs nodes=2 "$1" && [ "$voters" != 2 ]; then
    echo "needs \`--nodes 2\` without a witness"
  elif needs nodes=3 "$1" && [ "$nodes/$voters" != 3/3 ]; then
    echo "needs \`--nodes 3\` without a witness"
  elif needs votes=3 "$1" && [ "$voters" -lt 3 ]; then
    echo "needs a majority without one voter; hint: use \`--nodes 3\` or \`--option witness=yes\`"
  fi
}
