# Positions in the local WAL, and the notes that tell who has written it. Most functions need `read_control` first.
# shellcheck shell=bash disable=SC2034,SC2154 # the agent's files share their variables

RECORD_HEADER_BYTES=24 PAGE_HEADER_BYTES=24 SEGMENT_HEADER_BYTES=40
NO_END=$((1 << 62))

# Exists from the start of a standby until the cluster promotes it. With the data of a primary, it shows a stray promotion.
standby_note=$repairs/standby
# Describes the end of the WAL that this node has written as a primary.
primary_note=$repairs/former-primary

to_number() { echo $((16#${1%/*} << 32 | 16#${1#*/})); }
to_lsn() { printf '%X/%X' $(($1 >> 32)) $(($1 & 0xFFFFFFFF)); }
# segment_of POSITION: prints the name of its WAL file, without the timeline.
segment_of() { printf '%08X%08X' $(($1 >> 32)) $((($1 & 0xFFFFFFFF) / segment_bytes)); }
# segment_start FILE
segment_start() { echo $((16#${1: -16:8} << 32 | 16#${1: -8} * segment_bytes)); }
# wal_file TIMELINE POSITION
wal_file() { printf '%s/pg_wal/%08X%s' "$datadir" "$1" "$(segment_of "$2")"; }
# header_bytes POSITION: prints the size of the header of the page that begins there.
header_bytes() { echo $(($1 % segment_bytes == 0 ? SEGMENT_HEADER_BYTES : PAGE_HEADER_BYTES)); }

# Succeeds for a WAL file that PostgreSQL has only prepared. Its first page has an earlier position than its name, or none.
is_unused() {
  local written
  written=$(od -An -j8 -N8 -tu8 "$1") && ((written < $(segment_start "$1")))
}

# Sets `timeline` and `position` to the last WAL record that may have changed a local file.
read_position() {
  local replayed
  timeline=${control[Latest checkpoint\'s TimeLineID]}
  position=$(($(to_number "${control[Latest checkpoint location]}") + 1))
  replayed=$(to_number "${control[Minimum recovery ending location]}")
  if ((replayed >= position)); then
    timeline=${control[Min recovery ending loc\'s timeline]} position=$replayed
  fi
}

# Raises `timeline` to that of the newest WAL file with `position`. The control file of a running standby names it only later.
find_timeline() {
  local file
  for file in "$datadir"/pg_wal/????????"$(segment_of $((position - 1)))"; do
    [[ $file =~ /([0-9A-F]{8})[0-9A-F]{16}$ && -e $datadir/pg_wal/${BASH_REMATCH[1]}.history ]] || continue
    ((16#${BASH_REMATCH[1]} <= timeline)) || timeline=$((16#${BASH_REMATCH[1]}))
  done
}

# dump_wal TIMELINE START END [OPTION…]: prints these records, and fails where the WAL ends. Unless pg_waldump is given the files, it
# reads the size of a segment from any file, and fails if that is still empty.
dump_wal() {
  local last limit=(-e "$(to_lsn "$3")")
  last=$(wal_file "$1" $(($3 - 1)))
  if [[ ! -e $last ]]; then
    limit=()
    for last in "$datadir/pg_wal/$(printf %08X "$1")"????????????????; do :; done
  fi
  LC_ALL=C "$bindir/pg_waldump" -s "$(to_lsn "$2")" "${limit[@]}" "${@:4}" "$(wal_file "$1" "$2")" "$last" 2>/dev/null
}

# Prints the position at which the last record of `timeline` begins, whether it was replayed or not.
last_record() {
  local files=("$datadir/pg_wal/$(printf %08X "$timeline")"????????????????) index record
  for ((index = ${#files[@]} - 1; index >= 0; index--)); do
    record=$(LC_ALL=C as_owner "$bindir/pg_waldump" "${files[index]}" 2>/dev/null | tail -n 1)
    [[ $record =~ \ lsn:\ ([0-9A-F]+/[0-9A-F]+) ]] || continue
    to_number "${BASH_REMATCH[1]}"
    return
  done
  return 1
}

# Prints the position after the last checkpoint. A record begins with its length, and is padded to a multiple of 8 bytes.
checkpoint_end() {
  local start length end next_page
  start=$(to_number "${control[Latest checkpoint location]}")
  length=$(as_owner od -An -N4 -tu4 -j $((start % segment_bytes)) \
    "$(wal_file "${control[Latest checkpoint\'s TimeLineID]}" "$start")") || return
  end=$((start + (length + 7) / 8 * 8)) next_page=$((start - start % page_bytes + page_bytes))
  ((end <= next_page)) || end=$((end + $(header_bytes "$next_page")))
  echo "$end"
}

note_standby() { [[ -e $standby_note ]] || { create_repairs && as_owner touch "$standby_note" && sync "$repairs"; }; }
has_left_recovery() { [[ -e $standby_note ]] && { is_crashed_primary || is_stopped_primary; }; }

# write_primary_note intact|damaged: the data is damaged if a standby was found to have more of its WAL.
write_primary_note() {
  create_repairs && as_owner dd status=none conv=fsync of="$primary_note" \
    <<<"$timeline ${control[Latest checkpoint location]} $work_end $wal_end $1"
}

# note_primary [LSN]: describes the stopped primary. The LSN is that of the checkpoint after its crash recovery.
note_primary() {
  local page
  read_position
  wal_end=$(checkpoint_end) || return
  work_end=$wal_end
  if [[ -n ${1-} ]]; then
    work_end=$(to_number "$1")
    page=$((work_end - work_end % page_bytes))
    ((work_end - page != $(header_bytes "$page"))) || work_end=$page
  fi
  write_primary_note intact
}

# Succeeds if this node has itself written the WAL at `timeline` and `position`. Sets `wal_end` to the end of that WAL, `work_end`
# to its end without the records that a crash recovery has added, and `integrity` to `intact` or `damaged`.
is_former_primary() {
  local pattern="^$timeline ${control[Latest checkpoint location]} ([0-9]+) ([0-9]+) (intact|damaged)$"
  [[ -f $primary_note && $(<"$primary_note") =~ $pattern ]] || return
  work_end=${BASH_REMATCH[1]} wal_end=${BASH_REMATCH[2]} integrity=${BASH_REMATCH[3]}
  ((position <= wal_end))
}

was_stopped_cleanly() { read_position && is_former_primary && ((work_end == wal_end)); }
