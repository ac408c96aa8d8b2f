# Puts a fresh copy in the place of the data, for pgsql-repair. Each step can be interrupted and repeated.
# shellcheck shell=bash disable=SC2034,SC2154 # the agent's files share their variables

COPY_MEGABYTES='SELECT (sum(pg_database_size(oid)) * 1.1)::bigint / 1048576 + 64 FROM pg_database'

mount_of() { df --output=target "$1/" | tail -n 1; }
is_beside_repairs() { [[ $(mount_of "$1") = "$(mount_of "$repairs")" ]]; }
has_tablespaces() { compgen -G "$1/pg_tblspc/*" >/dev/null; }

# require_room MEGABYTES: former data on another file system has to be copied too.
require_room() {
  local free needed=$1
  if ! is_beside_repairs "$datadir" || has_tablespaces "$datadir"; then needed=$((2 * needed)); fi
  [[ ! -e $datadir/pg_wal ]] || is_beside_repairs "$datadir/pg_wal" ||
    needed=$((needed + $(du -sm "$datadir/pg_wal/" 2>/dev/null | cut -f 1)))
  free=$(df -BM --output=avail "$repairs/" | tr -dc 0-9)
  ((free >= needed)) ||
    finish "$IMPOSSIBLE" "a fresh copy needs $needed MB in $repairs, which has $free MB; nothing was deleted;" \
      "make room, or link $datadir.rejoin to a larger disk"
}

can_be_renamed() {
  [[ -w ${datadir%/*} && ! -L $datadir/pg_wal ]] && ! has_tablespaces "$datadir" && is_beside_repairs "$datadir" &&
    { [[ ! -e $datadir/pg_wal ]] || is_beside_repairs "$datadir/pg_wal"; }
}

# list_areas DIRECTORY: sets `areas` to the relative paths of the directories that stay in place, because they may be mounts or links.
list_areas() {
  local area
  areas=(.)
  for area in "$1"/pg_wal{,/archive_status} "$1"/pg_tblspc/*/"PG_$(<"$repair/copy/PG_VERSION")"_*; do
    [[ ! -d $area ]] || areas+=("${area#"$1"/}")
  done
}

# list_content AREA: sets `content` to its entries, without other areas. PG_VERSION stays, and shows that the data is mounted.
list_content() {
  local entry
  content=()
  for entry in "$1"/*; do
    [[ ${entry##*/} = @(pg_wal|archive_status|pg_tblspc|lost+found|PG_VERSION) ]] || content+=("$entry")
  done
}

empty_area() {
  list_content "$1"
  must rm -rf "${content[@]}"
}

# mirror FROM TO: replaces the content of each area. Within a file system, hard links need neither time nor room.
mirror() {
  local area
  list_areas "$1"
  must mkdir -p "$2/pg_tblspc"
  for area in "${areas[@]}"; do
    [[ ! $1/$area -ef $2/$area ]] || continue
    must mkdir -p "$2/$area"
    empty_area "$2/$area"
    list_content "$1/$area"
    ((${#content[@]} == 0)) || cp -al "${content[@]}" "$2/$area" 2>/dev/null || must cp -a --remove-destination "${content[@]}" "$2/$area"
    must sync -f "$2/$area"
  done
  [[ ! -e $1/PG_VERSION ]] || cmp -s {"$1","$2"}/PG_VERSION || { must cp {"$1","$2"}/PG_VERSION && must sync "$2/PG_VERSION"; }
}

# Gives the data the same tablespaces as the copy. Those that both have keep their local paths.
match_tablespaces() {
  local link
  for link in "$datadir"/pg_tblspc/*; do
    [[ -e $repair/copy/pg_tblspc/${link##*/} ]] || must rm -r "$link"
  done
  must mkdir -p "$datadir/pg_tblspc"
  for link in "$repair"/copy/pg_tblspc/*; do
    [[ -e $datadir/pg_tblspc/${link##*/} ]] || must cp -a "$link" "$datadir/pg_tblspc"
  done
}

exchange_content() {
  [[ -e $repair/copy ]] || return 0
  if [[ ! -e $repair/data ]]; then
    mirror "$datadir" "$repair/incomplete"
    must mv -T "$repair/incomplete" "$repair/data"
    must sync "$repair"
  fi
  match_tablespaces
  mirror "$repair/copy" "$datadir"
  must mv -T "$repair/copy" "$repair/incomplete"
  must sync "$repair"
}

exchange() {
  if [[ -e $repair/in-place ]]; then
    exchange_content
    must rm -rf "$repair"/{incomplete,tablespaces}
  else
    [[ -e $repair/data ]] || must mv -T "$datadir" "$repair/data"
    [[ ! -e $repair/copy ]] || must mv -T "$repair/copy" "$datadir"
    must sync "${datadir%/*}"
  fi
  log "the former data directory is now $repair/data"
  complete_repair
}
