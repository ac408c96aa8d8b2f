# Follows the page for new users: sourced by `fresh-debian`.
# shellcheck shell=bash
# Unlike a server, a machine of the lab would boot before the handover has ended, and so get its validator back.
echo 40 >"$FIRMWARE_SECONDS"
"$LAB/bin/follow-page" "$PAGE"
