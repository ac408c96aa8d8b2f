# Installs the tools of the build on Debian. The scripts in this directory source this file.

as_root=()
[ "$(id -u)" -eq 0 ] || as_root=(sudo)

# The run level keeps new services from starting.
install() {
  "${as_root[@]}" apt-get update -q &&
    "${as_root[@]}" env DEBIAN_FRONTEND=noninteractive RUNLEVEL=1 apt-get install -q -y --no-install-recommends "$@"
}

install_build_tools() {
  local missing=()
  command -v javac >/dev/null || missing+=(openjdk-17-jdk-headless)
  command -v mvn >/dev/null || missing+=(maven)
  [ ${#missing[@]} -eq 0 ] || install "${missing[@]}"
}

# Installs the programs that only some tests need. Those tests are skipped without them.
install_test_tools() {
  # contains promtool, which checks the metrics and alerts
  command -v promtool >/dev/null || install prometheus || echo "== no promtool: some tests of monitoring are skipped"
  # opens the pages of simulations
  command -v chromium >/dev/null || install chromium || echo "== no chromium: tests of pages are skipped"
}
