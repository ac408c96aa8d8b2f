package dev.drover.cli.starter;

import dev.drover.format.configuration.CheckEndpoint;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists the programs whose configuration a starter can have checked, as Debian packages them. */
enum KnownProgram {
  /** {@code nginx -t} also binds the addresses, of which an idle node lacks the one that moves. */
  NGINX("nginx", 80, "! nginx -t 2>&1 | grep '\\[emerg]' | grep -vF 'bind()' >&2"),
  APACHE("apache2", 80, "apache2ctl -t"),
  HAPROXY("haproxy", null, "haproxy -c -q -f /etc/haproxy/haproxy.cfg");

  private final String unit;

  /** The port at which the package's own configuration serves HTTP; null if it has none. */
  private final @Nullable Integer port;

  private final String configurationCheck;

  KnownProgram(String unit, @Nullable Integer port, String configurationCheck) {
    this.unit = unit;
    this.port = port;
    this.configurationCheck = configurationCheck;
  }

  /**
   * Adds the checks of a unit's program, if that is known.
   *
   * @param checkUrl the page that each node requests from its own service; null if there is none
   */
  static void addChecks(TemplateValues values, Program unit, @Nullable String checkUrl) {
    Optional<Integer> checkedPort =
        Optional.ofNullable(checkUrl).flatMap(CheckEndpoint::parseUrl).map(CheckEndpoint::port);
    Optional<KnownProgram> program = find(unit);
    values
        .put("configuration-check", program.map(each -> each.configurationCheck).orElse(null))
        .put(
            "port-check",
            usualPortOf(unit)
                .map(usual -> checkThatIsFree(unit, checkedPort.orElse(usual)))
                .orElse(null))
        .put("has-checks", values.has("check-url") || program.isPresent() ? "yes" : null);
  }

  /** Returns the port at which clients usually reach a unit's program. */
  static Optional<Integer> usualPortOf(Program unit) {
    return find(unit).map(program -> program.port);
  }

  private static Optional<KnownProgram> find(Program unit) {
    return Stream.of(values())
        .filter(each -> unit.equals(new ServiceUnit(each.unit, false)))
        .findFirst();
  }

  /**
   * A program that listens at one address of the node may well share the port. The check of the
   * configuration holds it for a moment, and may then be listed without a name.
   */
  private static String checkThatIsFree(Program unit, int port) {
    return "! ss -Hltnp | grep -E ' (0.0.0.0|\\*|\\[::\\]):%d .*users:' | grep -vw %s >&2"
        .formatted(port, unit.name());
  }
}
