# Creates larger archives of classes than a first command has time for. launcher.sh reads this file if DROVER_TRAINING is `full`,
# which the scripts of the packages set. The archive of commands then has the compiler of rules too. Each role of a daemon gets an
# archive of its own, because all of an archive becomes private memory when Java moves it to a random address.
#
# A failure only leaves Drover slower: commands get the short training, and daemons the archive of commands.
# shellcheck shell=sh

training_timeout=300

# The packages that a role needs little or not at all. Java loads a class that is not in its archive from the jar, which costs only
# time. No service waits for the start of a witness, so its archive has only libraries
unused_by_witnesses='org/(bouncycastle|drools|kie|mvel2)|dev/drover'
unused_by_workers='org/(bouncycastle|drools|kie|mvel2|apache/ratis)'
unused_by_workers="$unused_by_workers|dev/drover/(policy|rules|model/fact|scheduler|explanation|verification|simulator|analysis)"
unused_by_workers="$unused_by_workers|dev/drover/(raft|controller|recording|daemon/(command|leader|membership|noquorum|pair|readiness))"

# Java 17 archives no class of a signed jar, and crashes if the list of classes has a lambda that depends on one
omit_lambdas_of_signed_jars() {
  [ ! -e "$archive.list" ] || sed -i -E '\,^@lambda-proxy .*org/(eclipse|drools/ecj|bouncycastle)/,d' "$archive.list"
}

# runs Java with a low priority and a time limit, and without any setting or file of a real daemon or user
confined_java() {
  omit_lambdas_of_signed_jars
  env -i PATH=/usr/bin:/bin LC_ALL=C.UTF-8 XDG_CACHE_HOME="$work/cache" XDG_STATE_HOME="$work/state" \
    timeout --foreground --kill-after=10 "$training_timeout" nice "$real_java" \
    -XX:-UsePerfData -XX:ErrorFile="$work/crash.log" -XX:-CreateCoredumpOnCrash \
    "$no_cgroups" -Xmx512m -Duser.home="$work" -Djava.io.tmpdir="$work" "$@" </dev/null
}

# archive_role UNUSED FILE: archives the classes of the last training, except those in some packages
archive_role() {
  grep -Ev "($1)/" "$archive.list" >"$work/role.list" &&
    archive_classes "$work/role.list" "$work/role.jsa" && [ -s "$work/role.jsa" ] && mv -f "$work/role.jsa" "$2"
}

# The archives of witnesses and worker nodes are parts of that of members
dump_daemons() {
  dump || return
  # an archive with linked classes comes without their list
  if [ -e "$archive.list" ] || (cache=$(mktemp -d "$work/list.XXXXXX") && run_training -XX:DumpLoadedClassList="$archive.list"); then
    archive_role "$unused_by_witnesses" "$witness_archive" || :
    archive_role "$unused_by_workers" "$worker_archive" || :
  fi >/dev/null 2>&1
}

# train CLASS FUNCTION FILE: lets a function archive the classes that a training loads. It runs in a temporary directory
train() {
  work=$(mktemp -d "$cache/training.XXXXXX") || return
  (
    real_java=$java java=confined_java training_class=$1 cache=$work archive=$work/archive
    "$2"
  ) && mv -f "$work/archive" "$3"
  trained=$?
  rm -rf "$work"
  return "$trained"
}

# Other commands do not wait for this. Until it ends, they use the short archive, or none
train_fully() {
  ! is_archived || [ ! -e "$daemon_archive" ] || return 0
  if ! is_archived; then
    # if this is interrupted, the next command creates the short archive
    trap '[ -e "$archive" ] || rm -f "$archived"; exit 1' HUP INT TERM
    rm -f "$archive"
    remove_archives_of_daemons
    identity "$jar" "$java" >"$archived"
  fi
  train EditTraining dump "$archive" || [ -e "$archive" ] || rm -f "$archived"
  is_archived || { lock; create_archive; unlock; }
  train DaemonTraining dump_daemons "$daemon_archive" || :
}
