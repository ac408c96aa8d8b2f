# Installs the tools of the build on Debian, and runs jobs. The scripts in this directory source this file.

as_root=()
[ "$(id -u)" -eq 0 ] || as_root=(sudo)

# The run level keeps new services from starting.
install() {
  "${as_root[@]}" apt-get update -q &&
    "${as_root[@]}" env DEBIAN_FRONTEND=noninteractive RUNLEVEL=1 apt-get install -q -y --no-install-recommends "$@"
}

# Debian's Maven is too old for the build, so it only fetches the present one.
install_build_tools() {
  local maven=3.10.3 directory=$HOME/.cache/drover-maven
  command -v javac >/dev/null || install default-jdk-headless || return
  command -v mvn >/dev/null || install maven || return
  [[ $(mvn -B --version) =~ Maven\ 3\.[0-9]\. ]] || return 0
  mkdir -p "$directory"
  (cd "$directory" && mvn -B -q dependency:copy -DoutputDirectory=. "-Dartifact=org.apache.maven:apache-maven:$maven:tar.gz:bin" &&
    tar -xzf "apache-maven-$maven-bin.tar.gz") || return
  PATH=$directory/apache-maven-$maven/bin:$PATH
}

install_missing() {
  local missing=() package
  for package; do
    [ "$(dpkg-query -W -f '${db:Status-Status}' "$package" 2>/dev/null)" = installed ] || missing+=("$package")
  done
  [ ${#missing[@]} -eq 0 ] || install "${missing[@]}"
}

# Installs the programs that the tests of the level `real` need. The package prometheus contains promtool.
install_test_tools() {
  install_missing chromium dbus fence-agents ipmitool iproute2 neovim openipmi pacemaker pacemaker-cli-utils patch pcs postgresql-15 \
    procps prometheus python3 resource-agents resource-agents-paf snmp snmpd sudo systemd
}

install_lab() {
  src/test/lab/install
  install_missing busybox-static dbus debootstrap docker-compose docker.io fence-agents ipmitool kmod libfaketime openipmi prometheus \
    systemd
}

# Runs a script of the lab or of the packages. Such a script exits with 0 if it cannot run on this machine, which must fail a job.
run_unskipped() {
  mkdir -p target
  "$@" | tee target/last-script.log
  if grep -q '^skipped: ' target/last-script.log; then
    echo "error: \`$*\` was skipped" >&2
    return 69
  fi
}

# Debian 12 has no Ruff, so it comes from conda-forge if micromamba is installed, and otherwise from PyPI.
install_linters() {
  local directory=$PWD/target/linters ruff=0.16.9
  install_missing shellcheck
  mkdir -p "$directory"
  cp .ci/linters/package.json "$directory"
  npm install --prefix "$directory" --engine-strict --ignore-scripts --no-audit --no-fund --loglevel error
  if [ "$("$directory/ruff/bin/ruff" --version 2>/dev/null)" = "ruff $ruff" ]; then
    return
  elif command -v micromamba >/dev/null; then
    micromamba create -q -y -p "$directory/ruff" -c conda-forge "ruff=$ruff"
  else
    install_missing python3-venv
    python3 -m venv "$directory/ruff"
    "$directory/ruff/bin/pip" install -q "ruff==$ruff"
  fi
}

# run_job NAME [ARGUMENT…]: runs one of the calling script's JOBS, or prints that script's help.
run_job() {
  if [[ " ${JOBS[*]} " != *" ${1:-} "* ]]; then
    sed -n '2,/^set /{/^set /d;s/^# \{0,1\}//p}' "$script"
    [ "${1:-}" = --help ] || exit 64
    return
  fi
  echo "== $1"
  install_build_tools || exit 69
  # The tests of upgrades, and the choice of scripts to lint, need the commits of earlier releases.
  [ "$(git rev-parse --is-shallow-repository)" = false ] || git fetch -q --unshallow
  export DROVER_ALLOWED_SKIPS=.ci/allowed-skips
  "$@"
}
