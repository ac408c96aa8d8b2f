# Functions that the scripts of the Debian package and of the RPM share. The build inserts them into the scripts, because
# some scripts run while no file of the package is installed.
# shellcheck shell=sh

is_systemd_running() {
  [ -d /run/systemd/system ]
}

reload_systemd() {
  if is_systemd_running; then
    systemctl --system daemon-reload >/dev/null || :
  fi
}

# the arguments of the last script do not always tell an installation from an upgrade
mark_new_installation() {
  if is_systemd_running; then
    touch /run/drover.new-installation
  fi
}

# the user of alert agents
create_user() {
  if ! getent passwd drover >/dev/null; then
    useradd --system --user-group --no-create-home --home-dir /nonexistent --shell /usr/sbin/nologin drover || :
  fi
}

# create_class_archive short|full: without the archives, Drover starts more slowly
create_class_archive() {
  mkdir -p /var/cache/drover
  rm -rf /var/cache/drover/drover.java /var/cache/drover/training.*
  env -u JAVA_HOME -u DROVER_JAVA_OPTIONS DROVER_TRAINING="$1" drover --version >/dev/null 2>&1 || :
}

# train_and_start PROGRAM: a running daemon has lost its files, so its restart does not wait for the full training
train_and_start() {
  if is_systemd_running && systemctl --quiet is-active drover.service; then
    create_class_archive short
    start_service "$1"
    create_class_archive full
  else
    create_class_archive full
    start_service "$1"
  fi
}

# start_service PROGRAM: starts the daemon after an installation, with `systemctl` or a program like it. An upgrade restarts
# the daemon, which leaves its services running. If an operator has stopped the daemon, an upgrade does not start it.
start_service() {
  is_systemd_running || return 0
  reload_systemd
  if [ -e /run/drover.new-installation ]; then
    rm -f /run/drover.new-installation
    action=start
  elif systemctl --quiet is-active drover.service; then
    action=restart
  else
    return 0
  fi
  if ! "$1" "$action" drover.service >/dev/null; then
    echo 'warning: the Drover daemon failed to start' >&2
    echo 'hint: see `journalctl -u drover` for the reason' >&2
  fi
}

# stop_service PROGRAM: stops the daemon, which moves its services to other nodes
stop_service() {
  if is_systemd_running; then
    "$1" stop drover.service >/dev/null || :
  fi
}

# the daemon removes its links when it exits, but not when it is killed
remove_tool_links() {
  for link in /usr/sbin/*; do
    if [ -L "$link" ]; then
      case $(readlink "$link") in
        */agents/bin/drover-tool) rm -f "$link" ;;
      esac
    fi
  done
}

# without Drover, nothing could start the guarded units
remove_start_guards() {
  for guard in /etc/systemd/system/*.d/zz-drover-guard.conf; do
    if [ -e "$guard" ]; then
      rm -f "$guard"
      rmdir "${guard%/*}" 2>/dev/null || :
    fi
  done
  rm -f /etc/systemd/system/drover-guard@.service /etc/systemd/system/drover-guard-strict@.service
}

remove_cache() {
  rm -rf /var/cache/drover
}

# firewalld rejects its configuration if a zone names a service whose file was removed
warn_of_firewall_zones() {
  [ ! -e /etc/firewalld/services/drover.xml ] || return 0
  for zone in /etc/firewalld/zones/*.xml; do
    if grep -qs '<service name="drover"' "$zone"; then
      echo "warning: $zone uses the service \`drover\`, which no longer exists" >&2
      echo 'hint: remove the service from this zone before firewalld is reloaded' >&2
    fi
  done
}

# the cluster's data and certificates cannot be created again, so the operator must ask for their removal
remove_data_if_requested() {
  if [ "${DROVER_PURGE_DATA:-}" = yes ]; then
    rm -rf /var/lib/drover /etc/drover
  fi
}
