# Follows the pages for new users: sourced by `fresh-debian`.
# shellcheck shell=bash

# adapted PAGE: prints a page of the manual with the names and addresses of the lab's machines.
adapted() { sed -E "s/node([12])/$LAB_NODE_PREFIX\1/g; s/192\.0\.2\./$PAGE_NET./g" "$LAB/../../../docs/$1"; }

# Unlike a server, a machine of the lab would boot before the handover has ended, and so get its validator back.
echo 40 >"$FIRMWARE_SECONDS"
adapted quick-start.md >"$LAB_RUN/quick-start.md"
"$LAB/bin/follow-page" "$LAB_RUN/quick-start.md"

# The validator replaces that service. `config init` overwrites neither its files nor the passwords.
drover_on "${LAB_NODE_PREFIX}1" resource delete service --wait
in_node "${LAB_NODE_PREFIX}1" rm /root/cluster.yaml /root/cluster.feature
# The lab's clients have no keys.
adapted validator.md | sed -E 's/ --ask-passwords//; s/--validator-address \S+/--remote-signer/; s/--follower-key-file \S+//
  s#--data-directory \S+#--data-directory /var/lib/goloop#' >"$LAB_RUN/validator.md"
"$LAB/bin/follow-page" "$LAB_RUN/validator.md" --section 'Set up the validator'
