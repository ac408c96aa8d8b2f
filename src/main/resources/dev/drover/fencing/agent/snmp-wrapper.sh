#!/bin/sh
# Runs its arguments, a command line of net-snmp, without the options whose values SnmpSecrets has withheld from the fence agent.
# The program then reads them from its configuration.

remaining=$#
while [ "$remaining" -gt 0 ]; do
  if [ "${2-}" = "$DROVER_WITHHELD" ]; then
    taken=2
  else
    set -- "$@" "$1"
    taken=1
  fi
  shift "$taken"
  remaining=$((remaining - taken))
done
exec "$@"
