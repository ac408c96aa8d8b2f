package dev.drover.cli.starter;

import dev.drover.cli.common.UsageException;
import dev.drover.format.configuration.CheckEndpoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code drover config init service}. */
@Command(
    name = "service",
    description = "Write a starter for any systemd service, with an optional address and disk.",
    footer =
        "  drover config init service --unit gitea --address 192.0.2.10/24 --output-dir ./gitea"
            + StarterCommand.EXAMPLE_PAIR)
final class ServiceStarterCommand extends StarterCommand {
  @Option(
      names = "--unit",
      paramLabel = "NAME",
      required = true,
      description = "The systemd service.")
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

  @Option(
      names = "--disk",
      paramLabel = "DEVICE",
      description =
          "A shared disk with the service's data, such as /dev/disk/by-label/data, UUID=ID or HOST:/PATH.")
  private @Nullable String disk;

  @Option(
      names = "--mount-point",
      paramLabel = "DIR",
      description = "Where the active node mounts the disk.")
  private @Nullable String mountPoint;

  @Option(
      names = "--fstype",
      paramLabel = "TYPE",
      description = "The file system on the disk (default: ext4).")
  private @Nullable String fileSystem;

  @Override
  Starter createStarter() {
    ServiceUnit unit = ServiceUnit.parse("--unit", unitName);
    TemplateValues values =
        new TemplateValues()
            .put("unit", unit.resourceName())
            .put("agent", unit.agent())
            .put("check-url", OptionValues.url("--check-url", checkUrl));
    List<String> preparations = new ArrayList<>(addressOptions.addTo(values, address));
    KnownProgram.addChecks(values, unit, checkUrl);
    if (address != null) {
      values.put("endpoint", findEndpoint(unit, FloatingAddress.parse(address)).orElse(null));
    }
    if (address == null) {
      preparations.add(
          "The service has no address. Let a load balancer ask each node for /resources/%s/active: see %s"
              .formatted(unit.resourceName(), manual("proxy.md")));
    }
    preparations.add(ServiceUnit.describeHandingOver(List.of(unit)));
    if (disk != null && mountPoint != null) {
      String type = OptionValues.name("--fstype", Objects.requireNonNullElse(fileSystem, "ext4"));
      values
          .put("device", SharedDisk.parse(disk, type))
          .put("mount-point", OptionValues.absolutePath("--mount-point", mountPoint))
          .put("fstype", type);
      preparations.add("On every node, unmount the shared disk, and remove it from /etc/fstab.");
    } else if (disk != null || mountPoint != null || fileSystem != null) {
      throw new UsageException(
          "found an incomplete disk, expected both `--disk` and `--mount-point`");
    }
    return new Starter("service", "service", "service", values, preparations);
  }

  private Optional<String> findEndpoint(ServiceUnit unit, FloatingAddress clients) {
    return Optional.ofNullable(checkUrl)
        .flatMap(CheckEndpoint::parseUrl)
        .map(url -> atAddress(url, clients))
        .or(() -> KnownProgram.usualPortOf(unit).map(port -> clients.withPage(port, "/")));
  }

  /** A certificate does not name the address, and a query may contain a secret. */
  private static String atAddress(CheckEndpoint url, FloatingAddress clients) {
    return url.protocol() == CheckEndpoint.Protocol.HTTP && !url.target().contains("?")
        ? clients.withPage(url.port(), url.target())
        : clients.withPort(url.port());
  }
}
