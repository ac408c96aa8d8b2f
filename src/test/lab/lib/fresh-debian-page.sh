# Follows the pages for new users: sourced by `fresh-debian`.
# shellcheck shell=bash

# follow PAGE [OPTION…]: follows a page of the manual, with the names and addresses of the lab's machines.
follow() {
  sed -E "s/node([12])/$LAB_NODE_PREFIX\1/g; s/192\.0\.2\./$PAGE_NET./g" "$LAB/../../../docs/$1" >"$LAB_RUN/$1"
  "$LAB/bin/follow-page" "$LAB_RUN/$1" "${@:2}"
}

# Unlike a server, a machine of the lab would boot before the handover has ended, and so get its validator back.
echo 40 >"$FIRMWARE_SECONDS"
follow quick-start.md
# The validator replaces that service, and `config init` overwrites no file.
in_node "${LAB_NODE_PREFIX}1" rm -r /root/cluster.yaml /root/cluster.feature /etc/drover/secrets
follow validator.md --section 'Set up the validator'
