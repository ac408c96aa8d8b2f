#!/bin/sh
# Runs its arguments, a command line of ipmitool, with the secrets that IpmiSecrets has withheld from the fence agent. The secrets
# arrive in the environment as formats of printf, which is built into the shell. The x keeps their line breaks at the end.
# shellcheck disable=SC2059

if [ -n "${DROVER_IPMI_SCRIPT+set}" ]; then
  password=$(/bin/sh -c "$(printf "$DROVER_IPMI_SCRIPT")")
  password=${password%"${password##*[![:space:]]}"}
else
  password=$(printf "${DROVER_IPMI_PASSWORD-}")
fi
key=$(printf "${DROVER_IPMI_KEY-}x")
unset DROVER_IPMI_SCRIPT DROVER_IPMI_PASSWORD DROVER_IPMI_KEY

# The standard input also passes through sudo and a user's own script. But ipmitool ends a password from a file at a tab.
tab=$(printf '\t')
case $password in
  *"$tab"*) route=environment ;;
  *) route=$DROVER_IPMI_ROUTE ;;
esac

remaining=$#
while [ "$remaining" -gt 0 ]; do
  taken=2
  case "$1 ${2-}" in
    "-P $DROVER_WITHHELD")
      if [ -z "$password" ]; then
        set -- "$@" -P ''
      elif [ "$route" = environment ]; then
        export IPMI_PASSWORD="$password"
        set -- "$@" -E
      else
        set -- "$@" -f /dev/stdin
      fi
      ;;
    "-y $DROVER_WITHHELD")
      export IPMI_KGKEY="${key%x}"
      set -- "$@" -K
      ;;
    *)
      set -- "$@" "$1"
      taken=1
      ;;
  esac
  shift "$taken"
  remaining=$((remaining - taken))
done

if [ "$route" = environment ]; then
  exec "$@"
fi
printf '%s\n' "$password" | "$@"
