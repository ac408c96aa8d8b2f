package dev.drover.cli.starter;

import dev.drover.cli.common.UsageException;
import dev.drover.format.configuration.CheckEndpoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code drover config init service}. */
@Command(
    name = "service",
    description =
        "Write a starter for a systemd service, a timer or a Compose project, with an optional address and disk.",
    footer =
        "  drover config init service --unit gitea --address 192.0.2.10/24 --output-dir ./gitea"
            + StarterCommand.EXAMPLE_PAIR)
final class ServiceStarterCommand extends StarterCommand {
  private static final String UNIT = "--unit";

  @Option(
      names = UNIT,
      paramLabel = "NAME",
      required = true,
      description =
          "The systemd service, a timer as NAME.timer, or a Compose project as compose:DIRECTORY.")
  private String unitName = "";

  @Option(
      names = FloatingAddress.OPTION,
      paramLabel = FloatingAddress.LABEL,
      description =
          "An unused address for clients, which moves with the service. Omit it if a load balancer finds the active node.")
  private @Nullable String address;

  @Mixin private AddressOptions addressOptions = new AddressOptions();

  @Option(
      names = "--check-url",
      paramLabel = "URL",
      description = "A page that each node requests from its own service, to notice that it hangs.")
  private @Nullable String checkUrl;

  @Mixin private DiskOptions diskOptions = new DiskOptions();

  @Override
  String usualName() {
    return readProgram().resourceName();
  }

  @Override
  void checkNodes(List<String> nodes) {
    if (diskOptions.isReplicated() && nodes.size() != 2) {
      throw new UsageException(
          "found the nodes `%s`, expected the two between which DRBD replicates%nhint: name them with `--on`"
              .formatted(String.join(", ", nodes)));
    }
  }

  @Override
  Starter createStarter(StarterNames names) {
    Program program = readProgram();
    TemplateValues values =
        new TemplateValues()
            .put("agent", program.agent())
            .put("check-url", OptionValues.url("--check-url", checkUrl));
    List<String> preparations = new ArrayList<>(addressOptions.addTo(values, names, address));
    preparations.add(addProgram(values, program));
    preparations.addAll(diskOptions.addTo(values, names));
    KnownProgram.addChecks(values, program, checkUrl);
    if (address != null) {
      values.put("endpoint", findEndpoint(program, FloatingAddress.parse(address)).orElse(null));
    }

    String service = names.main("service");
    String unit = nameUnit(values, names, program);
    values.put("unit", unit).put("single", service);
    if (address == null && !values.has("timer")) {
      values.setFlag("balanced");
      preparations.add(
          0,
          "The service has no address. Let a load balancer ask each node for /resources/%s/active: see %s"
              .formatted(unit, manual("proxy.md")));
    }
    if (!diskOptions.isReplicated()) {
      return new Starter("service", "service", ServiceLayout.of(service), values, preparations);
    }
    String disk = names.part("disk-clone");
    ServiceLayout layout = new ServiceLayout(service, List.of(service, disk), disk);
    return new Starter("service", Starter.FEATURE_FOR_ANY_NODE, layout, values, preparations);
  }

  private Program readProgram() {
    return unitName.startsWith(ComposeProject.PREFIX)
        ? ComposeProject.parse(UNIT, unitName)
        : ServiceUnit.parseServiceOrTimer(UNIT, unitName);
  }

  /** Adds what is special about a program, and returns how the operator hands it over. */
  private String addProgram(TemplateValues values, Program program) {
    if (program instanceof ComposeProject project) {
      values.put("kind", "A Compose project").put("directory", project.directory());
      return ComposeProject.describeHandingOver(List.of(project));
    }
    ServiceUnit unit = (ServiceUnit) program;
    values.put("kind", "A systemd service");
    if (unit.isTimer()) {
      if (checkUrl != null || address != null) {
        throw new UsageException(
            "found a timer, expected neither `--check-url` nor `--address`, because its job runs only at times");
      }
      values.setFlag("timer");
    }
    return ServiceUnit.describeHandingOver(List.of(unit));
  }

  /** A named service needs no group if it has neither an address nor a disk. */
  private static String nameUnit(TemplateValues values, StarterNames names, Program program) {
    if (names.isNamed() && !values.has("ip") && !values.has("device")) {
      return names.main(program.resourceName());
    }
    values.setFlag("group");
    return names.isNamed() ? names.part("unit") : program.resourceName();
  }

  private Optional<String> findEndpoint(Program program, FloatingAddress clients) {
    return Optional.ofNullable(checkUrl)
        .flatMap(CheckEndpoint::parseUrl)
        .map(url -> atAddress(url, clients))
        .or(() -> KnownProgram.usualPortOf(program).map(port -> clients.withPage(port, "/")));
  }

  /** A certificate does not name the address, and a query may contain a secret. */
  private static String atAddress(CheckEndpoint url, FloatingAddress clients) {
    return url.protocol() == CheckEndpoint.Protocol.HTTP && !url.target().contains("?")
        ? clients.withPage(url.port(), url.target())
        : clients.withPort(url.port());
  }
}
