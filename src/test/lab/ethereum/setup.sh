# Starts the private chain, and adapts the shipped files to it: sourced by `steps`, inside the lab.
# shellcheck shell=bash
SHIPPED=$ROOT/scenarios/ethereum-validator
SIGNATURES=$CHAIN/signatures.jsonl
SLOTS_PER_EPOCH=8
# One epoch and one slot, as in the shipped file.
MARGIN=$(((SLOTS_PER_EPOCH + 1) * SLOT))
# The other validators have over two thirds of the keys, so the chain does not need ours.
KEYS=16 OUR_KEYS=5

fail() {
  echo "$1" >&2
  exit 1
}
ask_chain() { curl --fail --silent --max-time 30 "http://$POWER_ADDRESS:9500/eth/v1/$1"; }

# operate ARGUMENT…: runs a command of Drover. It is repeated only if no member has responded in time.
operate() {
  local code
  for _ in 1 2 3; do
    code=0
    pair "$@" >>"$LAB_RUN/commands.log" || code=$?
    [ "$code" = 74 ] || break
  done
  return "$code"
}

# set_lag NODE BLOCKS: keeps the node's beacon node that far behind.
set_lag() {
  echo "$2" >"$CHAIN/next-lag"
  mv "$CHAIN/next-lag" "$CHAIN/lag-$1"
}

# Puts the programs where the shipped unit expects them. Only the lab sees these mounts.
mount_programs() {
  mkdir -p "$LAB_RUN/programs/lodestar.d"
  mount --bind "$LAB_LODESTAR" "$LAB_RUN/programs/lodestar.d"
  cp "$SHIPPED/write-watermark" "$LAB/ethereum/lodestar" "$LAB_RUN/programs"
  mount --rbind "$LAB_RUN/programs" /usr/local/bin
}

# start_beacon_node NUMBER OPTION…: it runs outside its machine, because without peers it could not catch up after a power loss.
start_beacon_node() {
  mkdir "$CHAIN/beacon$1"
  env --chdir "$CHAIN/beacon$1" /usr/local/bin/lodestar dev --dataDir . --logFile none \
    --genesisValidators "$KEYS" --genesisTime "$GENESIS" --params.SECONDS_PER_SLOT "$SLOT" \
    --discv5=false --listenAddress 127.0.0.1 --port $((9000 + $1)) --rest.port $((9600 + $1)) \
    --chain.blsVerifyAllMainThread "${@:2}" >"$CHAIN/beacon$1.log" 2>&1 &
}

start_chain() {
  mkdir -p "$CHAIN"
  touch "$SIGNATURES"
  set_lag pcmk1 0
  set_lag pcmk2 0
  # The other validators must be ready in the first epoch: after eight empty slots, the chain stalls for good.
  GENESIS=$(($(date +%s) + 120))
  "$LAB/ethereum/proxy" "$CHAIN" "$POWER_ADDRESS" pcmk1 pcmk2 2>"$CHAIN/proxy.log" &
  start_beacon_node 1 --startValidators "$OUR_KEYS..$((KEYS - 1))" --beaconNodes "http://$POWER_ADDRESS:9500"
  start_beacon_node 2
}

# write_validator_files NODE: writes the files that docs/ethereum.md describes.
write_validator_files() {
  local folder=$LAB_RUN/nodes/$1/disk/upper/etc/validator genesis_root
  mkdir "$folder"
  genesis_root=$(ask_chain beacon/genesis | jq -r .data.genesis_validators_root)
  ask_chain beacon/states/head/validators | jq -r ".data[:$OUR_KEYS][].validator.pubkey" >"$folder/public-keys"
  # With the same graffiti, the blocks of two machines could be identical.
  cat >"$folder/options" <<END
WATERMARK_OPTIONS=--genesis-time $GENESIS --genesis-root $genesis_root --slot-length $SLOT --slots-per-epoch $SLOTS_PER_EPOCH --allowance $SLOT
CHAIN_OPTIONS=--network dev --params.SECONDS_PER_SLOT $SLOT --beaconNodes http://127.0.0.1:9596
SIGNER_OPTIONS=--interopIndexes 0..$((OUR_KEYS - 1)) --graffiti $1
END
}

# write_chain_units NODE: `beacon` only connects the node with its beacon node. This chain needs no execution client.
write_chain_units() {
  local units=$LAB_RUN/nodes/$1/disk/upper/etc/systemd/system proxy=$POWER_ADDRESS:$((9500 + $(node_number "$1")))
  printf '%s\n' '[Service]' 'ExecStart=/bin/sleep infinity' >"$units/execution.service"
  printf '%s\n' '[Service]' SuccessExitStatus=143 \
    "ExecStart=/usr/bin/socat TCP-LISTEN:9596,bind=127.0.0.1,fork,reuseaddr,backlog=64 TCP:$proxy" >"$units/beacon.service"
  cp "$SHIPPED/validator.service" "$units"
  [ -n "$WATERMARK" ] || sed -i '/^ExecStartPre=/d' "$units/validator.service"
  mkdir "$units/validator.service.d"
  printf '%s\n' '[Service]' User=nobody StandardOutput=append:/var/log/validator.log >"$units/validator.service.d/lab.conf"
  # On a busy machine, systemd would otherwise kill a daemon that is still starting.
  mkdir -p "$units/drover.service.d"
  printf '%s\n' '[Service]' TimeoutStartSec=10min WatchdogSec=3min >"$units/drover.service.d/timeouts.conf"
}

write_cluster_file() {
  sed -e "s/genesis-time: .*/genesis-time: $GENESIS/" -e "s/slot-length: .*/slot-length: ${SLOT}s/" \
    -e '/^options:/a\  x-suppress-handover-margin-too-short: An epoch of this chain has only eight slots.' \
    -e "s/advances-within: .*/advances-within: $((10 * SLOT))s/" \
    -e "s/x-drover-handover-margin: .*/x-drover-handover-margin: ${MARGIN}s/" "$SHIPPED/cluster.yaml" >"$CONFIGURATION"
  [ -n "$WATERMARK" ] || sed -i 's/x-drover-watermark-program: .*/x-suppress-signer-without-watermark: This run shows the harm./' "$CONFIGURATION"
  [ -n "$HANDOVER" ] || sed -i -e '/handover-margin-too-short/d' -e '/x-drover-watermark-program/d' \
    -e 's/x-drover-handover-margin: .*/x-suppress-signer-without-handover: This run shows the harm./' "$CONFIGURATION"
}

has_joined() { grep -q "^$1: joined" "$LAB_RUN"/nodes/*/disk/upper/var/log/drover.log; }

set_up() {
  local node
  mount_programs
  start_chain
  stack prepare
  await ask_chain beacon/genesis
  [ -z "$(ss --no-header --udp --all)" ] || fail 'a beacon node has a UDP socket, so its discovery is on'
  for node in $(node_names); do
    write_validator_files "$node"
    write_chain_units "$node"
  done
  write_cluster_file
  all_on
  await test -s "$SIGNATURES"
  for node in $(node_names); do await has_joined "$node"; done
  operate config apply "$CONFIGURATION"
}
