# Tests the RPM with Debian's rpm and firewalld: sourced by `run`.
# shellcheck shell=bash

# build_rpm NAME VERSION: builds /var/NAME.rpm in the fresh Debian. Standard input has the spec's dependencies and sections.
build_rpm() {
  {
    printf '%s\n' "Name: $1" "Version: $2" 'Release: 1' 'Summary: a stand-in' 'License: none' 'BuildArch: noarch' 'AutoReq: no'
    cat
  } >"$FRESH_ROOT/var/$1.spec"
  inside rpmbuild -bb --define '_topdir /tmp/rpmbuild' --define '_rpmdir /var' --define "_rpmfilename $1.rpm" "/var/$1.spec"
}

# The database of Debian's rpm is empty, so a stand-in provides what RHEL would.
install_dependencies() {
  build_rpm system 1 <<'SPEC' && inside rpm --install /var/system.rpm
Provides: /bin/sh /usr/sbin/useradd coreutils java-17-headless sed systemd util-linux
%description
%files
SPEC
}

# An earlier release has today's scripts, other settings, and a rule file that no longer exists.
install_earlier_release() {
  build_rpm drover 0.0.1 <<SPEC && inside rpm --install /var/drover.rpm
%description
%install
install -D /dev/null %{buildroot}/usr/share/drover/rules/obsolete.drl
install -D -m 644 /dev/null %{buildroot}/etc/sysconfig/drover
mkdir -p %{buildroot}/usr/lib/systemd/system
printf '[Install]\\nWantedBy=multi-user.target\\n' >%{buildroot}/usr/lib/systemd/system/drover.service
%files
/usr/lib/systemd/system/drover.service
/usr/share/drover
%config(noreplace) /etc/sysconfig/drover
$(inside rpm --query --package "$rpm" --queryformat \
    '%%pre\n%{PREIN}\n%%post\n%{POSTIN}\n%%preun\n%{PREUN}\n%%postun\n%{POSTUN}\n%%posttrans\n%{POSTTRANS}\n')
SPEC
}

# The stand-in records what happens to the daemon. Enabling needs no running systemd, and is left to the real program.
install_systemctl_stand_in() {
  mkdir -p "$FRESH_ROOT/run/systemd/system"
  install /dev/stdin "$FRESH_ROOT/usr/sbin/systemctl" <<'SCRIPT'
#!/bin/sh
case " $* " in
  *' enable '* | *' disable '*) SYSTEMD_OFFLINE=1 exec /usr/bin/systemctl "$@" ;;
  *' is-active '*) [ -e /run/active ] ;;
  ' start '*) echo start >>/run/actions && touch /run/active ;;
  ' stop '*) echo stop >>/run/actions && rm -f /run/active ;;
  ' restart '*) echo restart $(find /usr/share/drover/rules -name obsolete.drl) >>/run/actions ;;
esac
SCRIPT
}

# rpm_actions_are ACTIONS COMMAND…: checks what a command asks systemd to do with the daemon.
rpm_actions_are() {
  : >"$FRESH_ROOT/run/actions"
  "${@:2}" && diff <(echo "$1") <(echo "$(<"$FRESH_ROOT/run/actions")")
}

# prints TEXT COMMAND…: checks that the output of a command contains a text.
prints() { grep -F -- "$1" <<<"$("${@:2}" 2>&1)"; }

test_rpm() {
  echo "the RPM"
  local settings=/etc/sysconfig/drover enabled=/etc/systemd/system/multi-user.target.wants/drover.service
  printf '#!/bin/sh\nexit 101\n' | install /dev/stdin "$FRESH_ROOT/usr/sbin/policy-rc.d" # no service starts
  check "apt-get installs the tools" install_tools default-jre-headless firewalld netbase rpm systemd
  inside userdel drover 2>/dev/null || :
  install_systemctl_stand_in
  check "its payload has a SHA-256 digest" prints 'Payload SHA256 digest: OK' inside rpm --checksig --verbose "$rpm"
  check "rpm rejects it without Java" prints 'java-17-headless' inside rpm --install --test "$rpm"
  check "a stand-in provides the dependencies" install_dependencies

  # as on RHEL 8
  printf '#!/bin/sh\necho '\''openjdk version "1.8.0_402"'\'' >&2\n' | install /dev/stdin "$FRESH_ROOT/opt/java8"
  check "the default Java becomes an old one" inside update-alternatives --install /usr/bin/java java /opt/java8 9999
  check "an installation starts the daemon" rpm_actions_are start inside rpm --install "$rpm"
  check "the service is enabled" exists "$enabled"
  check "alert agents have a user" inside getent passwd drover
  check "the archive of loaded classes exists" exists /var/cache/drover/drover.jsa
  check "a user simulates the validator pair" leaves_unchanged /usr/share/drover simulate as_user drover /usr/share/drover
  check "rpm verifies it" inside rpm --verify drover
  check "firewalld knows the ports" prints 'ports: 7800/tcp 7801/tcp' inside firewall-offline-cmd --info-service=drover
  check "firewalld adds the service" inside firewall-offline-cmd --add-service=drover
  check "firewalld accepts its configuration" inside firewall-offline-cmd --check-config
  check "firewalld removes the service" inside firewall-offline-cmd --remove-service=drover

  mkdir -p "$FRESH_ROOT/etc/drover" "$FRESH_ROOT/var/lib/drover"
  touch "$FRESH_ROOT/etc/drover/site.yaml" "$FRESH_ROOT/var/lib/drover/log"
  check "a removal stops the daemon" rpm_actions_are stop inside rpm --erase drover
  check "it disables the service" not exists "$enabled"
  check "it leaves no file of the package" test -z "$(find "$FRESH_ROOT"/{etc/sysconfig,usr,var/cache} -name '*drover*' -o -name 'libpod-*')"

  check "an installation of an earlier release starts the daemon" rpm_actions_are start install_earlier_release
  echo 'DROVER_HEAP=300m' >>"$FRESH_ROOT$settings"
  check "an upgrade only restarts it, after the old rules are gone" rpm_actions_are restart inside rpm --upgrade "$rpm"
  check "the service stays enabled" exists "$enabled"
  check "changed settings are kept" grep -q DROVER_HEAP=300m "$FRESH_ROOT$settings"
  check "the new settings are beside them" exists "$settings.rpmnew"
  check "the upgrade creates the archive of loaded classes" exists /var/cache/drover/drover.jsa
  check "rpm verifies all other files" inside rpm --verify --noconfig drover
  rm -f "$FRESH_ROOT/run/active"
  check "a reinstallation leaves a stopped daemon stopped" rpm_actions_are '' inside rpm --reinstall "$rpm"
  check "certificates have survived" exists /etc/drover/site.yaml
  check "data have survived" exists /var/lib/drover/log
  check "a removal deletes all data if asked" inside env DROVER_PURGE_DATA=yes rpm --erase drover
  check "certificates are gone" not exists /etc/drover
  check "data are gone" not exists /var/lib/drover
  check "changed settings are saved" grep -q DROVER_HEAP=300m "$FRESH_ROOT$settings.rpmsave"
}
