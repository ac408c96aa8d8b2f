package dev.drover.cli.starter;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code drover config init postgresql}. */
@Command(
    name = "postgresql",
    description = {
      "Write a starter for replicated PostgreSQL, with an address that follows the primary.",
      "The file has the directories of Debian's packages."
    },
    footer =
        "  drover config init postgresql --major-version 15 --address 192.0.2.10/24 --output-dir ./database"
            + StarterCommand.EXAMPLE_PAIR)
final class PostgresqlStarterCommand extends StarterCommand {
  private static final int OLDEST_VERSION = 15;
  private static final int PORT = 5432;

  @Option(
      names = "--major-version",
      paramLabel = "N",
      required = true,
      description = "The version of PostgreSQL, as `pg_lsclusters` shows it.")
  private int version;

  @Option(
      names = FloatingAddress.OPTION,
      paramLabel = FloatingAddress.LABEL,
      required = true,
      description =
          "An unused address for clients and standbys, which follows the primary. The standbys need it even if clients use a load balancer.")
  private String address = "";

  @Option(
      names = "--continue-alone",
      description =
          "With synchronous replication, let the primary accept commits while no standby is available. If it is lost during that time, no standby is promoted.")
  private boolean continuesAlone;

  @Mixin private AddressOptions addressOptions = new AddressOptions();

  @Override
  Starter createStarter() {
    if (version < OLDEST_VERSION) {
      throw OptionValues.invalid(
          "--major-version", String.valueOf(version), OLDEST_VERSION + " or later");
    }
    FloatingAddress primary = FloatingAddress.parse(address);
    TemplateValues values =
        new TemplateValues()
            .put("bindir", "/usr/lib/postgresql/" + version + "/bin")
            .put("pgdata", "/etc/postgresql/" + version + "/main")
            .put("endpoint", primary.withPort(PORT))
            .put("datadir", "/var/lib/postgresql/" + version + "/main")
            .put(
                "rejoin-source",
                "host=" + primary.ip() + " user=replicator passfile=/var/lib/postgresql/.pgpass");
    List<String> preparations = new ArrayList<>(addressOptions.addTo(values, address));
    preparations.add(
        "Set up replication, and choose what a failure may cost: see " + manual("postgresql.md"));
    if (continuesAlone) {
      values.setFlag("continue-alone");
      preparations.add(
          "Make replication synchronous, or `continue_alone_after` has no effect: see "
              + manual("postgresql.md")
              + "#make-replication-synchronous");
    }
    return new Starter("postgresql", "postgresql", "db-clone", values, preparations);
  }
}
