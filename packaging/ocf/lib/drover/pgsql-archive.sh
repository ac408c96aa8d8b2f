# Keeps the WAL that a former primary has not archived. A standby would recycle those files, and the new primary does not archive
# them. So they move to a directory beside the data, from which a background job passes them to archive_command.
# shellcheck shell=bash disable=SC2034,SC2154 # the agent's files share their variables

unarchived=$repairs/unarchived
# A rewind or another standby may need so many files before the last checkpoint. They are copied, and older ones are moved.
NEEDED_WAL_FILES=64
MAX_ARCHIVE_FAILURES=3

# Sets `backlog` to the names of the files that wait for PostgreSQL's archiver, the oldest first. Fails if there is none.
list_backlog() {
  local status
  backlog=()
  for status in "$datadir"/pg_wal/archive_status/*.ready; do
    status=${status##*/}
    [[ ! -e $datadir/pg_wal/${status%.ready} ]] || backlog+=("${status%.ready}")
  done
  ((${#backlog[@]} > 0))
}

has_backlog() { list_backlog && [[ $(configured_value archive_mode 2>/dev/null) != off ]]; }
has_unarchived_files() { compgen -G "$unarchived/[0-9A-F]*" >/dev/null; }

# Only PostgreSQL itself can call an archive_library.
can_archive() { [[ -z $(configured_value archive_library 2>/dev/null) && -n $(configured_value archive_command 2>/dev/null) ]]; }

# keep_unarchived_file NAME: a link to a file that stays would be overwritten when PostgreSQL recycles it.
keep_unarchived_file() {
  local file=$datadir/pg_wal/$1 copy=$unarchived/incomplete is_old='' needed_from
  needed_from=$(($(to_number "${control[Latest checkpoint\'s REDO location]}") - NEEDED_WAL_FILES * segment_bytes))
  if [[ $1 =~ ^[0-9A-F]{24}$ ]] && (($(segment_start "$1") < needed_from)); then is_old=yes; fi
  rm -f "$copy"
  { [[ -n $is_old ]] && ln "$file" "$copy" 2>/dev/null; } || cp --reflink=auto "$file" "$copy" || return
  sync "$copy" && mv -f "$copy" "$unarchived/$1" && sync "$unarchived" || return
  if [[ -n $is_old ]]; then
    rm "$file" "$datadir/pg_wal/archive_status/$1.ready"
  else
    mv "$datadir/pg_wal/archive_status/$1".{ready,done}
  fi
}

# keep_unarchived_wal [POSITION]: the owner of the stopped server calls it. It leaves the files from that position on, which the
# primary does not share.
keep_unarchived_wal() {
  local name
  has_backlog || return 0
  mkdir -p "$unarchived" || return
  for name in "${backlog[@]}"; do
    if [[ -n ${1-} && $name =~ ^[0-9A-F]{24}$ ]] && (($(segment_start "$name") + segment_bytes > $1)); then continue; fi
    keep_unarchived_file "$name" || return
  done
}

# expand_archive_command COMMAND FILE
expand_archive_command() {
  local rest=$1 result=''
  while [[ $rest = *%?* ]]; do
    result+=${rest%%\%*}
    rest=${rest#*%}
    case ${rest:0:1} in
      p) result+=$2 ;;
      f) result+=${2##*/} ;;
      %) result+=% ;;
      *) result+=%${rest:0:1} ;;
    esac
    rest=${rest:1}
  done
  printf '%s\n' "$result$rest"
}

# Archives the files that were kept, as PostgreSQL would. One that is rejected does not hold up the others.
archive_kept_wal() {
  local command file failures=0
  can_archive && command=$(configured_value archive_command) && cd "$datadir" || return
  for file in "$unarchived"/[0-9A-F]*; do
    if sh -c "$(expand_archive_command "$command" "$file")" </dev/null >&2; then
      rm "$file"
    else
      log "archive_command has failed for $file"
      ((++failures < MAX_ARCHIVE_FAILURES)) || break
    fi
  done
  ((failures == 0))
}
