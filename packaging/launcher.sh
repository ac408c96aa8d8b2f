# Finds Java, and starts Drover with the options that suit the command. Both launchers read this file: `drover` in a checkout
# and `packaging/drover` in an installation. They set `home` (the program's directory), `jar`, and `cache` (a directory for files
# that can be created again).
#
# An archive of the loaded classes shortens the start. The first command of a user who may write to `cache` creates
# it, and again after a change of Drover or Java. Other users start without it if it does not fit.
# shellcheck shell=sh

archive=$cache/drover.jsa
archived=$cache/drover.archived # what the last attempt to create an archive was for, so that a failure is not repeated
# only training.sh creates these
daemon_archive=$cache/daemon.jsa witness_archive=$cache/witness.jsa worker_archive=$cache/worker.jsa
remembered=$cache/drover.java
huge_page_modes=/sys/kernel/mm/transparent_hugepage/enabled

# die CAUSE HINT [EXIT_CODE]: prints an error as Drover does, and exits
die() {
  error=error: hint=hint:
  if [ -t 2 ] && [ -z "${NO_COLOR:-}" ] && [ "${TERM:-dumb}" != dumb ]; then
    error='\033[1;31merror:\033[0m' hint='\033[36mhint:\033[0m'
  fi
  printf '%b %s\n%b %s\n' "$error" "$1" "$hint" "$2" >&2
  exit "${3:-69}"
}

# prints the major version of a Java. Notices, such as the one about JAVA_TOOL_OPTIONS, may precede the line with the version
major() {
  "$1" -version 2>&1 | sed -n '/^[^ ]* version "/ { s/^[^"]*"\(1\.\)\{0,1\}\([0-9]*\).*/\2/p; q; }'
}

# read_java_home FILE…: takes JAVA_HOME from the service's settings, unless it is set. Commands then use the daemon's Java, even
# those that start without an environment, such as DRBD's handlers. The last value counts, as for systemd; no line is executed
read_java_home() {
  [ -z "${JAVA_HOME:-}" ] || return 0
  for settings; do
    [ -f "$settings" ] && [ -r "$settings" ] || continue
    while read -r line || [ -n "$line" ]; do
      case $line in
        JAVA_HOME=*)
          line=${line#JAVA_HOME=}
          line=${line#[\"\']}
          JAVA_HOME=${line%[\"\']} ;;
      esac
    done <"$settings"
  done
}

# sets `java` and its major `version`. Searches JAVA_HOME, PATH and the directory of Debian and RHEL. The result is stored next
# to the archive, with the identity of the file: an update or `alternatives` may later put another Java at the same path
find_java() {
  if [ -z "${JAVA_HOME:-}" ] && [ -r "$remembered" ]; then
    { read -r java && read -r last && read -r version; } <"$remembered" && [ -x "$java" ] &&
      [ "$last" = "$(identity "$java")" ] && return
  fi
  for java in "${JAVA_HOME:-/nonexistent}/bin/java" "$(command -v java || true)" /usr/lib/jvm/*/bin/java /usr/lib64/jvm/*/bin/java; do
    if [ -x "$java" ]; then
      version=$(major "$java")
      if [ "${version:-0}" -ge 17 ]; then
        if [ -z "${JAVA_HOME:-}" ] && [ -w "$cache" ]; then
          printf '%s\n' "$java" "$(identity "$java")" "$version" >"$remembered"
        fi
        return
      fi
    fi
  done
  die "Java 17 or later was not found" \
    "run \`apt-get install $java_package\` (Debian) or \`dnf install java-21-openjdk-headless\` (RHEL), or set JAVA_HOME"
}

# of two simultaneous first starts only one does the work
lock() {
  exec 9>"$cache/drover.lock"
  if command -v flock >/dev/null; then
    flock 9
  fi
}

unlock() {
  exec 9>&-
}

# identifies files by the time of their last change, because packages keep the time of their build. The time is in seconds
# since 1970, so that it depends on neither the time zone nor the locale
identity() {
  LC_ALL=C stat -L -c '%.9Z %s %i' "$@" | paste -sd' ' -
}

is_archived() {
  [ -r "$archived" ] && read -r last <"$archived" && [ "$last" = "$(identity "$jar" "$java")" ]
}

# run_training OPTION: runs the daily commands, or another training, with an option that makes Java record the classes
run_training() {
  # shellcheck disable=SC2086 # options are words
  "$java" "$1" $quick $permissions -Ddrover.home="$home" -cp "$jar" \
    "dev.drover.cli.training.${training_class:-ClassArchiveTraining}" "$cache"
}

# archive_classes LIST FILE: creates a complete archive, because one based on Java's own archive leaves out classes of an old
# format, such as picocli
archive_classes() {
  # shellcheck disable=SC2086 # options are words
  "$java" -Xshare:dump $dump_options $permissions -XX:SharedClassListFile="$1" -XX:SharedArchiveFile="$2" -jar "$jar"
}

# archives the classes that a training needs; without an archive a start is only slower
dump() {
  if [ "$version" -ge 25 ]; then
    # also contains linked classes
    run_training -XX:AOTCacheOutput="$archive.part"
  else
    run_training -XX:DumpLoadedClassList="$archive.list" && archive_classes "$archive.list" "$archive.part"
  fi >/dev/null 2>&1 && [ -s "$archive.part" ] && mv -f "$archive.part" "$archive"
}

remove_archives_of_daemons() {
  rm -f "$daemon_archive" "$witness_archive" "$worker_archive"
}

# The old archive stays until the new one is complete. An attempt that a signal has ended is repeated by the next command
create_archive() {
  rm -f "$archived" "$archive.part"
  dumped=0
  dump || dumped=$?
  rm -f "$archive.list" "$archive.part"
  case $dumped in
    0) ;;
    129 | 130 | 143) return 0 ;; # SIGHUP, SIGINT and SIGTERM
    *) rm -f "$archive" ;;
  esac
  remove_archives_of_daemons
  identity "$jar" "$java" >"$archived"
}

# one compiler thread, which leaves the other of two cores to the program
quick_compiler='-XX:TieredStopAtLevel=1 -XX:CICompilerCount=1'
quick="$quick_compiler -XX:+UseSerialGC"
# Java fails if control groups of version 1 are mounted at an unusual place
no_cgroups=-XX:-UseContainerSupport

# By default Java starts programs through its `jspawnhelper`. After an update of Java, the new helper rejects the running process.
# FORK needs no helper either, but copies the page tables of the daemon for each agent call. Java 25 deprecates VFORK.
# Since 24, Java warns of libraries that load native code or use Unsafe. An archive fits only the permissions of its creation
choose_version_options() {
  no_spawn_helper=-Djdk.lang.Process.launchMechanism=VFORK permissions= dump_options=
  [ "$version" -lt 24 ] || permissions='--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow'
  [ "$version" -lt 25 ] || no_spawn_helper=-Djdk.lang.Process.launchMechanism=FORK
  # Unless it is told otherwise, Java creates an archive without its compiler
  [ "$version" -lt 25 ] || dump_options="-Xmixed $quick_compiler"
}

# options for --profile: a young generation so large that no object is copied during a decision. The heap takes half of
# the memory that this process may use, at most 3.5 GB
profile_options() {
  heap=$( (awk '/^MemTotal:/ { printf "%.0f\n", $2 * 1024 }' /proc/meminfo; cat /sys/fs/cgroup/memory.max) 2>/dev/null |
    awk '/^[0-9]+$/ { half = int($1 / 2097152); if (!least || half < least) least = half }
      END { print !least ? 1024 : least < 3584 ? least : 3584 }')
  echo "-Xmx${heap}m -Xmn$((heap * 4 / 5))m -XX:SurvivorRatio=16" \
    "-XX:+UseParallelGC -XX:-UseAdaptiveSizePolicy"
}

# Huge pages speed up commands that allocate much. If the kernel has none, Java would put a warning before the command's output
add_huge_pages() {
  [ -r "$huge_page_modes" ] && read -r modes <"$huge_page_modes" || return 0
  case $modes in
    *'[always]'* | *'[madvise]'*) options="$options -XX:+UseTransparentHugePages" ;;
  esac
}

# G1 enlarges the heap without a full collection, whose pause could cost a busy machine its heartbeats. HeapShrinker returns that
# memory when the cluster is quiet. The occupancy that starts a marking is above that of a heap which has just shrunk
choose_daemon_collector() {
  collector=
  for option in ${DROVER_JAVA_OPTIONS:-} ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${_JAVA_OPTIONS:-}; do
    case $option in
      # Java does not start with two collectors
      -XX:+UseSerialGC | -XX:+UseParallelGC | -XX:+UseZGC | -XX:+UseShenandoahGC) return ;;
    esac
  done
  collector='-XX:+UseG1GC -XX:ParallelGCThreads=2 -XX:+ExplicitGCInvokesConcurrent -XX:-G1UseAdaptiveIHOP'
  collector="$collector $heap_shares"
  # The facts of a decision outlive several collections, so a larger heap hardly makes these cheaper. With its default goal for
  # their share of the time, G1 would nevertheless grow the heap to its limit
  collector="$collector -XX:GCTimeRatio=1"
  # So the facts move to the old generation at once, instead of being copied by each collection. A small young one then suffices
  collector="$collector -XX:MaxTenuringThreshold=0 $young_size"
  # Few references change while that fills. The thread that scans them in advance would wake up 20 times a second
  [ "$version" -lt 25 ] || collector="$collector -XX:+UnlockDiagnosticVMOptions -XX:-G1UseConcRefinement"
}

# whether the arguments of a daemon select the site file of a witness. A wrong answer costs only memory or time
is_witness() {
  site=${DROVER_SITE:-/etc/drover/site.yaml} previous=
  for argument; do
    [ "$previous" != --site ] || site=$argument
    case $argument in
      --site=*) site=${argument#*=} ;;
    esac
    previous=$argument
  done
  [ -f "$site" ] && grep -Eqs "^role: *[\"']?witness" -- "$site"
}

# Only members decide. The other roles need a smaller heap, and fewer classes
choose_role_options() {
  initial_heap=-Xms16m young_size=-XX:MaxNewSize=4m
  heap_shares='-XX:MinHeapFreeRatio=15 -XX:MaxHeapFreeRatio=20 -XX:InitiatingHeapOccupancyPercent=90'
  if [ "$1" = worker ] || [ "$1" = agent ]; then
    role_archive=$worker_archive
  elif is_witness "$@"; then
    role_archive=$witness_archive
  else
    initial_heap=-Xms48m young_size=-XX:MaxNewSize=16m role_archive=$daemon_archive
    heap_shares='-XX:MinHeapFreeRatio=30 -XX:MaxHeapFreeRatio=35 -XX:InitiatingHeapOccupancyPercent=75'
  fi
  [ -r "$role_archive" ] || role_archive=$daemon_archive
}

# whether an argument is a cluster file or a CIB with so many primitives that its exploration takes minutes. Pipes are not read
names_large_cluster() {
  for argument; do
    if [ -f "$argument" ] && [ -r "$argument" ] && [ "$(grep -o -e 'primitive:' -e '<primitive ' <"$argument" | wc -l)" -ge 30 ]; then
      return 0
    fi
  done
  return 1
}

asks_for_several_faults() {
  case " $* " in
    *' --faults'[' =']'1 '*) return 1 ;;
    *' --faults'[' =']*) return 0 ;;
  esac
  return 1
}

# long runs use the optimizing compiler and the parallel collector; daemons use little memory
choose_options() {
  options=$quick
  case ${1:-} in
    daemon | witness | worker | agent)
      choose_role_options "$@"
      choose_daemon_collector
      options="$quick_compiler $collector $initial_heap -Xmx${DROVER_HEAP:-512m}"
      # otherwise the loading of classes causes a dozen collections during the start
      options="$options -XX:MetaspaceSize=128m"
      options="$options -XX:ReservedCodeCacheSize=32m -Xss512k -XX:+ExitOnOutOfMemoryError"
      options="$options $no_cgroups $no_spawn_helper"
      # Java would keep its statistics in a file, which the kernel writes to the disk twice a minute
      options="$options -XX:-UsePerfData"
      # returns what the compiler and the collector have freed; not every update of Java 17 and 21 knows the option
      [ "$version" -lt 25 ] || options="$options -XX:TrimNativeHeapInterval=60000"
      # On two cores, Java 25 runs the background tasks of all libraries on one thread, where Java 17 starts one for each
      [ "$version" -lt 25 ] || options="$options -Djava.util.concurrent.ForkJoinPool.common.parallelism=8"
      # the process that tries new rules uses the archive of commands, which has the compiler
      export DROVER_COMMAND_ARCHIVE="$archive"
      [ ! -r "$role_archive" ] || archive=$role_archive
      # each arena of the C library keeps memory that was freed
      export MALLOC_ARENA_MAX=2 ;;
    explore)
      # many threads that each allocate much; the optimizing compiler would cost more than it saves in a minute
      options='-XX:TieredStopAtLevel=1 -XX:+UseParallelGC'
      # with its default inlining, the optimizing compiler takes about as long as the search itself
      if names_large_cluster "$@" || asks_for_several_faults "$@"; then
        options='-XX:+UseParallelGC -XX:FreqInlineSize=70 -XX:MaxInlineLevel=6 -XX:InlineSmallCode=600'
      fi
      # the heap would otherwise grow with the machine's memory; HeapGrowthLimiter keeps its old generation small
      options="$options -Xms224m -Xmn96m -XX:-UseAdaptiveSizePolicy -XX:SurvivorRatio=4"
      export MALLOC_ARENA_MAX=2 ;;
    demo)
      # the demo starts its nodes with its own options
      options="$quick $no_cgroups $no_spawn_helper" ;;
    *)
      for argument; do
        case $argument in
          --output-dir | --output-dir=*) [ "$1" != simulate ] || options=-XX:+UseParallelGC ;;
          --profile | -P)
            options=$(profile_options)
            break ;;
        esac
      done ;;
  esac
  case ${1:-} in
    simulate | explore | test | rules | policy) add_huge_pages ;;
  esac
}

# Commands map the archive at its own address, because moving it takes longer than Java's start. Servers keep a random address.
# Unless it is named, Java opens every jar in search of a provider of sockets
add_command_options() {
  case ${1:-} in
    daemon | witness | worker | agent | demo | console) return ;;
  esac
  options="$options -XX:+UnlockDiagnosticVMOptions -XX:ArchiveRelocationMode=0"
  options="$options -Djava.nio.channels.spi.SelectorProvider=sun.nio.ch.EPollSelectorProvider"
}

# Java encodes arguments, variables and file names as the locale says, and replaces other characters by `?`. Daemons always
# use UTF-8, so that agents get the same parameters on every node. Commands keep the user's encoding, unless it is ASCII.
# LANGUAGE overrides the locale, and would translate the errors of the C library, which Java tells apart only by their text
choose_locale() {
  case ${1:-} in
    daemon | witness | worker | agent | demo) unset LANGUAGE ;;
    *) [ "$(locale charmap 2>/dev/null)" = ANSI_X3.4-1968 ] || return 0 ;;
  esac
  export LC_ALL=C.UTF-8
}

# a daemon does not create the archive, because its node would be fenced if it took longer to restart. Nor does a handler
# of DRBD, which suspends all writes meanwhile
update_archive() {
  case ${1:-} in
    daemon | witness | worker | agent | drbd) return ;;
  esac
  if [ -w "$cache" ] && [ "${DROVER_TRAINING:-}" = full ]; then
    if [ -r "$home/lib/training.sh" ]; then . "$home/lib/training.sh"; else . "$home/packaging/training.sh"; fi
    train_fully
  fi
  if [ -w "$cache" ] && ! is_archived; then
    lock
    if ! is_archived; then
      echo "drover: preparing for quick starts (once, and after a change of Drover or Java) ..." >&2
      create_archive
    fi
    unlock
  fi
}

start() {
  choose_locale "$@"
  choose_version_options
  update_archive "$@"
  choose_options "$@"
  add_command_options "$@"
  case $* in
    # without `-jar`, Java need not open the jar at all
    status | 'status --check') set -- "-Ddrover.cache=$cache" -cp "$jar" dev.drover.cli.Drover "$@" ;;
    *) set -- -jar "$jar" "$@" ;;
  esac
  set -- $permissions -Xshare:auto "-Ddrover.home=$home" "-Ddrover.java=$java" ${DROVER_JAVA_OPTIONS:-} "$@"
  # Java ignores an archive that does not fit, and need not say so
  [ -r "$archive" ] && set -- "-XX:SharedArchiveFile=$archive" '-Xlog:cds*=off' "$@"
  # shellcheck disable=SC2086 # options are words
  exec "$java" $options "$@"
}
