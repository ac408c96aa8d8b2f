# As `disk-hangs`, on a follower.
stack=drover
. "$LAB/scenario/disk-hangs.sh"
prepare() {
  preload_hang_sync
  victim=$(follower_node)
}
