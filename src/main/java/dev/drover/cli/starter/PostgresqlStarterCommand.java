package dev.drover.cli.starter;

import dev.drover.cli.common.UsageException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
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
        "  drover config init postgresql --major-version 15 --address 192.0.2.10/24 --replication synchronous --output-dir ./database"
            + StarterCommand.EXAMPLE_PAIR)
final class PostgresqlStarterCommand extends StarterCommand {
  private static final int OLDEST_VERSION = 15;
  private static final int PORT = 5432;
  private static final String SYNCHRONOUS = "synchronous";
  private static final List<String> MODES = List.of(SYNCHRONOUS, "strict", "asynchronous");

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
      names = "--replication",
      paramLabel = "MODE",
      description =
          "With `synchronous`, the default of a new database, a failover loses no commit, and the primary continues alone while no standby is available. With `strict`, commits then wait. With `asynchronous`, a failover can lose commits.")
  private @Nullable String replication;

  @Option(names = "--continue-alone", description = "The same as `--replication synchronous`.")
  private boolean continuesAlone;

  @Mixin private AddressOptions addressOptions = new AddressOptions();

  @Override
  String usualName() {
    return "db";
  }

  @Override
  Starter createStarter(StarterNames names) {
    if (version < OLDEST_VERSION) {
      throw OptionValues.invalid(
          "--major-version", String.valueOf(version), OLDEST_VERSION + " or later");
    }
    FloatingAddress primary = FloatingAddress.parse(address);
    String database = names.main(usualName());
    String clone = database + "-clone";
    TemplateValues values =
        new TemplateValues()
            .put("db", database)
            .put("promoted-once", database)
            .put("single", names.part("address"))
            .put("promotion-score", "master-" + database)
            .put("bindir", "/usr/lib/postgresql/" + version + "/bin")
            .put("pgdata", "/etc/postgresql/" + version + "/main")
            .put("endpoint", primary.withPort(PORT))
            .put("datadir", "/var/lib/postgresql/" + version + "/main")
            .put(
                "rejoin-source",
                "host=" + primary.ip() + " user=replicator passfile=/var/lib/postgresql/.pgpass");
    List<String> preparations = new ArrayList<>(addressOptions.addTo(values, names, address));
    preparations.add("Set up replication: see " + manual("postgresql.md"));
    findChosenMode().ifPresent(mode -> values.put("replication", mode));
    ServiceLayout layout = new ServiceLayout(clone, List.of(clone, names.part("address")), clone);
    return new Starter("postgresql", "postgresql", layout, values, preparations);
  }

  private Optional<String> findChosenMode() {
    if (replication == null) {
      return continuesAlone ? Optional.of(SYNCHRONOUS) : Optional.empty();
    }
    if (!MODES.contains(replication)) {
      throw UsageException.unknownWord(replication, "synchronous, strict or asynchronous", MODES);
    }
    if (continuesAlone && !replication.equals(SYNCHRONOUS)) {
      throw new UsageException(
          "found `--continue-alone` and `--replication %s`, expected one of them"
              .formatted(replication));
    }
    return Optional.of(replication);
  }

  @Override
  Optional<String> findMistakeWithDependentDevices() {
    return findChosenMode().isPresent()
        ? Optional.empty()
        : Optional.of(
            """
            the fencing devices fail with their machines, so a power failure of the standby would stop all commits until you confirm that it is off
            hint: add `--witness NAME`, or a switched outlet as a second level with `--fence`
            hint: or accept that with `--replication synchronous`; with `--replication asynchronous`, commits never wait, but a failover can lose some\
            """);
  }
}
