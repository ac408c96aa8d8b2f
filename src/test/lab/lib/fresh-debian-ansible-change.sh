# Changes a running cluster with Ansible: sourced by `fresh-debian`, after a part that has created it at the time $since.
# shellcheck shell=bash

# finds_key FILE: succeeds if a node has stored this key, apart from the files of packages.
finds_key() { grep -rlF -D skip -e "$(sed -n 3p "$1")" --exclude-dir=usr "$LAB_RUN"/nodes/*/disk/debian/upper; }
has_only_own_keys() { finds_key "$MADE/pcmk1/node.key" && ! finds_key "$MADE/authority.key"; }
logs_no_password() { ! grep 'password.\{1,4\}secret' "$LAB_RUN/ansible.log" <(on_all journalctl --all); }
logs_no_token() {
  ! grep -e "$TOKEN" -e "$(sha1sum <<<"$TOKEN" | cut -c 1-40)" "$LAB_RUN/ansible.log" <(on_all journalctl --all)
}
has_token() { is "$(on_all cat /etc/drover/secrets/token | uniq)" "$TOKEN" && is "$(on_all stat -c %a:%U /etc/drover/secrets/token | uniq)" 600:root; }
# Each restart must be followed by a wait that has succeeded.
has_awaited_readiness() { is "$(grep -A 1 'Wait until every service can fail over again' "$LAB_RUN/play.log" | grep -c '^ok')" "$LAB_NODES"; }

check "each node has the decrypted secret file, only for root" has_token
check "no node has the authority's key" has_only_own_keys
check "a second run of cluster.yml changes nothing" leaves_alone changes 0 cluster.yml

later='{"stickiness": 200, "drover_policy": "built-in", "settings": {"recordings": {"max-count": 500}}}'
"$LAB_RUN/control/usr/bin/drover" cluster renew "$MADE" >/dev/null
check "check mode only reports later changes" leaves_alone changes "$LAB_NODES" cluster.yml --check --diff -e "$later"
check "it shows the difference of the configuration" grep '100 -> 200' "$LAB_RUN/play.log"
check "new settings restart one daemon at a time" restarts_in_turn changes "$LAB_NODES" cluster.yml -e "$later"
check "the cluster was ready again after each restart" has_awaited_readiness
check "the configuration has changed" shows config 'stickiness: 200'

check "another authority is refused" refuses 'authority is not in' cluster.yml -e "drover_directory=$LAB_RUN/lost"
check "a configuration that stops the validator is refused" \
  refuses --safe cluster.yml --limit pcmk2 -e "$later" -e target_role=Stopped
check "an invalid site file is refused" \
  leaves_alone refuses 'failed to validate' cluster.yml -e '{"settings": {"recordngs": "off"}}'
check "no log has a password" logs_no_password
check "no log has the secret file or its checksum" logs_no_token
check_requests "$since"
