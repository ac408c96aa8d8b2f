# Uses tags and secret files in a pair, then switches it over and fails it over: sourced by `fresh-debian`, after `ansible-change`.
# shellcheck shell=bash

runs_on() { [[ $(active) = "$1 "* ]]; }
other_than() { node_names | grep -vx "$1"; }
has_no_move() { ! drover_on pcmk1 config show | grep 'is moved'; }

check "an invalid variable is refused" leaves_alone refuses 'must be one of: member' cluster.yml -e drover_role=voter

TOKEN=token-$RANDOM-$RANDOM
printf '%s\n' "$TOKEN" 'a second line' >"$LAB_RUN/token"
check "a secret file with two lines is refused" leaves_alone refuses "cannot copy $LAB_RUN/token" cluster.yml --tags drover_secrets
echo "$TOKEN" >"$LAB_RUN/token"
check "the tag drover_secrets copies a new secret" changes 2 cluster.yml --tags drover_secrets --diff -vvv -e stickiness=300
check "each node has it" has_token
check "no log has it" logs_no_token
check "that tag leaves the configuration alone" shows config 'stickiness: 200'
check "the policy can be applied while the other tags are skipped" \
  changes 1 cluster.yml --skip-tags drover_nodes,drover_secrets,drover_configuration -e stickiness=300
check "the cluster has the policy again" shows policy x-wait-after-fencing
check "that leaves the configuration alone, too" shows config 'stickiness: 200'
check "the tag drover_configuration lets the fencing devices use a secret file" \
  changes 1 cluster.yml --tags drover_configuration -e '{"uses_secret_file": true, "drover_configuration_options": []}'
check "the configuration names the file" shows config secret-file:
check "the tag drover_nodes restarts one daemon at a time" restarts_in_turn changes 2 cluster.yml --tags drover_nodes
check "it has left the configuration alone" shows config secret-file:
check "the pair was ready again after each restart" has_awaited_readiness
check_requests "$since"

first=$(active | cut -d ' ' -f 1)
second=$(other_than "$first")
check "a switchover succeeds" drover_on "$first" resource switchover signer
check "the validator answers from the other machine" within 10 runs_on "$second"
check "no constraint remains" has_no_move
check "the pair is ready" drover_on "$first" cluster wait --ready 2min
power off "$second"
check "the survivor fences with the secret file, and takes over" within 180 runs_on "$first"
