# Functions for the steps of the validator pair whose nodes follow a chain that the lab controls.
# shellcheck shell=bash
ROOT=${DROVER%/*} CHAIN=$LAB_RUN/shared/chain TOOLS=/run/lab/tools/stack/validator-pair/chain
POLICY=$ROOT/docs/policies/no-lagging-backup
TIMEOUT=420

pair() { in_client "$DROVER" "$@" --site "$DROVER_SITE"; }
await() {
  local end=$((SECONDS + TIMEOUT))
  until "$@" >"$LAB_RUN/last" 2>&1; do
    [ "$SECONDS" -lt "$end" ] || { echo "timed out: $*" && cat "$LAB_RUN/last" && return 1; }
    sleep 2
  done
}
runs() { in_node "$2" systemctl is-active --quiet "$1"; }
is_stopped() { ! runs "$@"; }
starts() { wc -l <"$CHAIN/starts"; }
follows() {
  local height
  height=$(in_node "$1" curl -sm 5 127.0.0.1:{9000,26657} | grep -oP '"height":\K[0-9]+')
  [ $((height + 3)) -ge "$(<"$CHAIN/height")" ]
}
add_blocks() {
  for _ in $(seq "$1"); do date +%s%6N; done >>"$CHAIN/times"
  wc -l <"$CHAIN/times" >"$CHAIN/next$1" && mv "$CHAIN/next$1" "$CHAIN/height"
}
lose_power() { touch "$LAB_RUN/shared/hold/$1" && power off "$1"; }
come_back() {
  rm "$LAB_RUN/shared/hold/$1"
  has_power "$1" || power on "$1"
}
find_active() { if runs "$1" pcmk1; then active=pcmk1 backup=pcmk2; else runs "$1" pcmk2 && active=pcmk2 backup=pcmk1; fi; }
both_follow() { await follows pcmk1 && await follows pcmk2 && sleep 15; }

install_units() {
  local etc=$LAB_RUN/nodes/$1/disk/upper/etc sign="/run/lab/tools/ocf/lab/once-server 7000 /run/lab/shared/peer" unit first
  for unit in peer ctz validator; do
    first=''
    [ "$unit" != peer ] || first="$sign &"
    printf '%s\n' '[Service]' StandardOutput=append:/var/lib/goloop/7e055e/db/7e055e/LOG \
      "ExecStart=/bin/sh -c 'echo $1 $unit >>/run/lab/shared/chain/starts; $first exec node $TOOLS/follow.js $unit'" >"$etc/lab/units/$unit.service"
  done
  # These units report their own blocks.
  sed -i /blocks.socket/d "$etc/lab/units/lab.target"
  # With that file, a start takes a minute.
  echo "ExecStartPre=/bin/sh -c '[ ! -e /run/lab/shared/chain/slow-start ] || sleep 60'" >>"$etc/lab/units/validator.service"
  printf '%s\n' '[Unit]' {BindsTo,After}=validator.service '[Service]' "ExecStart=$sign" >"$etc/lab/units/signer.service"
  ln -s /etc/lab/units/validator.service "$etc/systemd/system"
}

validator_starts() {
  await pair policy apply "$POLICY"
  await pair config apply "$(without_keys "$POLICY/cluster.yaml")"
  await find_active peer
  both_follow
}

# run_steps STEP…: boots the pair, and runs the steps, or those in LAB_STEPS.
run_steps() {
  stack prepare
  mkdir -p "$CHAIN"
  mount --bind "$LAB/stack/validator-pair/chain" /usr/local/sbin
  for node in $(node_names); do install_units "$node"; done
  add_blocks 10
  while sleep 4; do [ -e "$CHAIN/halted" ] || add_blocks 1; done &
  all_on
  for node in $(node_names); do await in_node "$node" grep -qE ' (leads|follows)' /var/log/drover.log; done
  trap '[ $? = 0 ] || { echo "FAILED: $step"; pair status; }' EXIT
  for step in ${LAB_STEPS:-$*}; do
    begun=$SECONDS
    "$step"
    [ ! -s "$LAB_RUN/shared/peer/violations" ] || { echo 'the signer was active twice' && exit 1; }
    echo "ok: $step ($((SECONDS - begun)) s)"
  done
}
