# Changes a running cluster with Ansible: sourced by `fresh-debian`, after a part that has created it at the time $since.
# shellcheck shell=bash

# finds_key FILE: succeeds if a node has stored this key, apart from the files of packages.
finds_key() { grep -rlF -D skip -e "$(sed -n 3p "$1")" --exclude-dir=usr "$LAB_RUN"/nodes/*/disk/debian/upper; }
has_only_own_keys() { finds_key "$MADE/pcmk1/node.key" && ! finds_key "$MADE/authority.key"; }
logs_no_password() { ! grep 'password.\{1,4\}secret' "$LAB_RUN/ansible.log" <(on_all journalctl --all); }

check "no node has the authority's key" has_only_own_keys
check "a second run of cluster.yml changes nothing" leaves_alone changes 0 cluster.yml

later='{"stickiness": 200, "drover_policy": "built-in", "settings": {"recordings": {"max-count": 500}}}'
"$LAB_RUN/control/usr/bin/drover" cluster renew "$MADE" >/dev/null
check "check mode only reports later changes" leaves_alone changes 3 cluster.yml --check --diff -e "$later"
check "it shows the difference of the configuration" grep '100 -> 200' "$LAB_RUN/play.log"
check "new settings restart one daemon at a time" restarts_in_turn changes 3 cluster.yml -e "$later"
check "the configuration has changed" shows config 'stickiness: 200'

check "another authority is refused" refuses 'authority is not in' cluster.yml -e "drover_directory=$LAB_RUN/lost"
check "a configuration that stops the validator is refused" \
  refuses --safe cluster.yml --limit pcmk2 -e "$later" -e target_role=Stopped
check "an invalid site file is refused" \
  leaves_alone refuses 'failed to validate' cluster.yml -e '{"settings": {"recordngs": "off"}}'
check "no log has a password" logs_no_password
check_requests "$since"
