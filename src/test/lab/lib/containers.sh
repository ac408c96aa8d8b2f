# Functions for the steps of the validator pair whose units run the stand-in for ICON's client with real Docker.
# shellcheck shell=bash
FILES=$LAB/stack/validator-pair/containers
CHAIN=$LAB_RUN/shared/chain
STARTER=$LAB_RUN/shared/starter/cluster.yaml
ADDRESS=$(grep -o 'hx[0-9a-f]\{40\}' "$FILES/client")
PROTECTIONS=(--data-directory /var/lib/icon --validator-address "$ADDRESS" --follower-key-file /etc/icon/follower.json)
TIMEOUT=120
# shellcheck disable=SC2034 # for the steps
HAS_POLICY="has \`restart: always\`"
active=pcmk1 backup=pcmk2 starts=0

pair() { in_client "$DROVER" "$@" --site "$DROVER_SITE"; }
disk_of() { echo "$LAB_RUN/nodes/$1/disk/upper"; }
count_starts() { wc -l <"$(disk_of "$1")/var/lib/icon/starts"; }
has_started_again() { [ "$(count_starts "$1")" -gt "$2" ]; }
signs() { [ -n "$(find "$(disk_of "$1")/var/lib/icon" -name signature -newermt '2 seconds ago')" ]; }
is_active() { in_node "$1" systemctl is-active --quiet "$2"; }
swap_roles() { read -r active backup <<<"$backup $active"; }
read_status() { pair status | tr -s ' \n' ' '; }
status_says() { [[ $(read_status) == *"$1"* ]] || ! sleep 2; }
has_no_conflict() { ! cut -d' ' -f1 "$CHAIN/votes" | sort | uniq -d | grep .; }
add_restart_policy() { in_node "$1" sh -c "echo '    restart: always' >>/etc/icon/$2/docker-compose.yml"; }

# `status --check` would fail after six moves, because the cluster then counts as unstable.
is_ready() {
  local status
  pair resource cleanup && status=$(read_status) &&
    [[ $status == *'Every service can fail over'* && $status != *'no vote'* && $status != *foreign-starts* ]] || ! sleep 2
}
settle() {
  within "$TIMEOUT" signs "$active" && within "$TIMEOUT" is_active "$backup" follower && within "$TIMEOUT" is_ready
}

write_follower_key() { echo '{"address": "hx94087c4d0000000000000000000000000000beef"}'; }

install_files() {
  local disk units role
  disk=$(disk_of "$1")
  units=$disk/etc/lab/units
  mkdir -p "$disk"/etc/{docker,icon/{validator,follower}} "$disk/var/lib/icon"
  : >"$disk/var/lib/icon/starts"
  echo +0 >"$CHAIN/$1-clock"
  echo '{"storage-driver": "vfs", "iptables": false, "bridge": "none", "exec-opts": ["native.cgroupdriver=cgroupfs"]}' \
    >"$disk/etc/docker/daemon.json"
  cp /lib/systemd/system/{docker.service,docker.socket,containerd.service} "$units"
  sed -i s/blocks.socket/docker.service/ "$units/lab.target"
  cp "$LAB/../resources/icon/block-with-nested-data.json" "$disk/etc/icon/block.json"
  echo "{\"address\": \"$ADDRESS\"}" >"$disk/etc/icon/validator.json"
  write_follower_key >"$disk/etc/icon/follower.json"
  for role in validator follower; do
    sed "s/validator/$role/g" "$FILES/validator.service" >"$disk/etc/systemd/system/$role.service"
    sed "s/validator/$role/g" "$FILES/docker-compose.yml" >"$disk/etc/icon/$role/docker-compose.yml"
  done
}

create_image() {
  local image=$LAB_RUN/image program
  mkdir -p "$image/bin"
  cp /bin/busybox "$FILES/client" "$image/bin"
  for program in cat date grep head hostname mkdir mv nc printf sed sh sleep touch; do
    ln -s busybox "$image/bin/$program"
  done
  tar -C "$image" -cf "$LAB_RUN/shared/image.tar" .
}
load_image() { in_node "$1" docker import --change 'CMD ["/bin/client"]' /run/lab/shared/image.tar goloop >/dev/null; }

# Adds a block each second, unless the file `halted` exists.
run_chain() {
  local height=0
  while :; do
    if [ ! -e "$CHAIN/halted" ]; then
      height=$((height + 1))
      echo "$height $(date +%s%6N)" >"$CHAIN/next"
      mv "$CHAIN/next" "$CHAIN/head"
    fi
    sleep 1
  done
}

# boot_pair COMMAND: the command can change the disk of each node beforehand.
boot_pair() {
  local node
  stack prepare
  mkdir -p "$CHAIN"
  : >"$CHAIN/votes"
  run_chain &
  create_image
  for node in pcmk1 pcmk2; do
    install_files "$node"
    "$1" "$node"
  done
  all_on
  for node in pcmk1 pcmk2; do
    within "$TIMEOUT" is_active "$node" docker
    load_image "$node"
  done
}

# write_starter PROGRAM [OPTION…]
write_starter() {
  local node secret
  "$1" config init icon --node pcmk1,pcmk2 --ipmi pcmk1=admin@192.0.2.201 --ipmi pcmk2=admin@192.0.2.202 \
    --output-dir "${STARTER%/*}" "${@:2}" </dev/null || return
  for node in pcmk1 pcmk2; do
    grep -o '/etc/drover/[A-Za-z0-9/._-]*' "$STARTER" | while read -r secret; do
      in_node "$node" install -D -m 600 /etc/hostname "$secret" </dev/null
    done
  done
  within "$TIMEOUT" pair status
}

find_signer() {
  within "$TIMEOUT" eval 'signs pcmk1 || signs pcmk2' && { signs "$active" || swap_roles; }
}

# The lab's fence agent lacks the parameters of the real one.
apply_starter() { write_starter "$DROVER" "${PROTECTIONS[@]}" && pair config apply --force "$STARTER" && find_signer; }

# The fencing turns the machine on again, which then stays in its firmware until it is released.
lose_power() {
  touch "$LAB_RUN/shared/hold/$active"
  power off "$active"
  starts=$(count_starts "$active")
  swap_roles
  sleep 2
}

# Docker has started the containers with a restart policy by the time it is ready.
return_to_cluster() { rm "$LAB_RUN/shared/hold/$backup" && within "$TIMEOUT" is_active "$backup" docker; }
lose_power_and_return() { lose_power && within "$TIMEOUT" signs "$active" && return_to_cluster; }
power_loss() { lose_power_and_return && settle && ! has_started_again "$backup" "$starts" && has_no_conflict; }

run_step() {
  local begun=$SECONDS
  if "$1" >>"$LAB_RUN/steps.log" 2>&1; then
    echo "$1: ok ($((SECONDS - begun)) s)"
  else
    echo "$1: failed"
    tail "$LAB_RUN/steps.log" >&2
    stack show >&2
    exit 1
  fi
}
