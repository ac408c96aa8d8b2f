# PostgreSQL on a pair, with synchronous replication and a primary that continues alone. Only for the stack `drover`.
# nodes: 2
# shellcheck shell=bash disable=SC2034,SC2154 # lib/database-steps has the variables
# shellcheck source=postgresql-pair-sync.sh
. "$LAB/database/postgresql-pair-sync.sh"
# shellcheck source=../lib/alone-steps.sh
. "$LAB/lib/alone-steps.sh"
steps=(start ready reboot-standby-cleanly reboot-primary-cleanly off-standby-and-continue reboot-as-standby-connects)
steps+=(reboot-as-waiting-begins reboot-after-return off-while-alone off-and-continue switchover kill restart ready)
lossless=${steps[*]}

edit_configuration() { sed -i 's/^\( *\)maxlag: .*/&\n\1continue_alone_after: 3/' "$1"; }
