# A fresh Debian for machines of the lab: sourced by `fresh-debian` and `ansible`, outside the lab, because it needs the network.
# shellcheck shell=bash

DEBIAN_SUITE=bookworm

# Prints what is missing to create a Debian, or nothing.
missing_for_debian() {
  command -v debootstrap >/dev/null || echo "\`debootstrap\` is missing; hint: run \`apt-get install debootstrap\`"
}

# fresh_debian PACKAGE: creates a Debian with a systemd, an SSH server and all archives that `apt-get install` needs for this
# package, and prints its folder. It is kept for a week, unless the package needs others by then.
fresh_debian() {
  local cache=${XDG_CACHE_HOME:-$HOME/.cache}/drover-lab/$DEBIAN_SUITE needs
  needs=$(dpkg-deb --field "$1" Depends Recommends)
  [ -n "$(find "$cache/debian/needs" -mtime -7 2>/dev/null)" ] && [ "$(<"$cache/debian/needs")" = "$needs" ] || {
    rm -rf "$cache/debian" "$cache/part"
    mkdir -p "$cache/archives" "$cache/part"
    create_debian "$cache/part" "$cache/archives" "$1" >"$cache/log" 2>&1 || {
      tail -n 3 "$cache/log" >&2
      return 1
    }
    echo "$needs" >"$cache/part/needs"
    mv "$cache/part" "$cache/debian"
  }
  echo "$cache/debian"
}

# create_debian FOLDER CACHE PACKAGE
create_debian() (
  set -e
  root=$1/root
  mkdir -p "$root"
  mirror=${DEBIAN_MIRROR:-$(apt-get indextargets --format '$(REPO_URI)' | head -n 1)}
  debootstrap --variant=minbase --cache-dir="$2" \
    --include=dbus,iproute2,openssh-client,openssh-server,procps,python3-minimal,systemd-sysv \
    "$DEBIAN_SUITE" "$root" "${mirror:-http://deb.debian.org/debian}"
  cp /etc/apt/apt.conf.d/*prox* "$root/etc/apt/apt.conf.d/" 2>/dev/null || true
  cp /etc/resolv.conf "$root/etc/"
  # makes the installation faster
  echo force-unsafe-io >"$root/etc/dpkg/dpkg.cfg.d/lab"
  cp "$3" "$root/drover.deb"
  inside() { chroot "$root" env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin DEBIAN_FRONTEND=noninteractive HOME=/root "$@"; }
  inside apt-get update
  inside apt-get install --yes --download-only /drover.deb
  rm "$root/drover.deb"
  # `ipmi_sim` does not answer when it is asked for its ciphers, and ipmitool waits for that ten seconds
  inside dpkg-divert --local --rename --divert /usr/bin/ipmitool.real --add /usr/bin/ipmitool
  printf '#!/bin/sh\nexec ipmitool.real -C 3 "$@"\n' >"$root/usr/bin/ipmitool"
  chmod 755 "$root/usr/bin/ipmitool"
  # root of one machine can log in to the others
  mkdir -p -m 700 "$root/root/.ssh"
  inside ssh-keygen -q -t ed25519 -N '' -f /root/.ssh/id_ed25519
  cp "$root/root/.ssh/id_ed25519.pub" "$root/root/.ssh/authorized_keys"
  sed 's/^/* /' "$root/etc/ssh/ssh_host_ed25519_key.pub" >"$root/root/.ssh/known_hosts"
)

# on_fresh_machines COUNT PART…: runs these parts of `lib/fresh-debian` in a new lab, or exits if that is impossible here.
on_fresh_machines() {
  local reason
  export LAB_NODES=$1 LAB_NODE_PREFIX=pcmk LAB_STACK=fresh-debian
  PATH=$PATH:/usr/sbin:/sbin
  reason=$(reason_to_skip fresh-debian)
  if [ -n "$reason" ]; then
    echo "skipped: $reason"
    exit 0
  fi
  . "$LAB/stack/fresh-debian/settings.sh"
  LAB_DEBIAN=$(fresh_debian "$PACKAGE") || {
    echo "skipped: no Debian could be created"
    exit 0
  }
  export LAB_DEBIAN
  enclose "$LAB/lib/fresh-debian" "${@:2}"
}
