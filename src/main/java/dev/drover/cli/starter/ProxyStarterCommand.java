package dev.drover.cli.starter;

import dev.drover.format.ShellCommand;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code drover config init proxy}. */
@Command(
    name = "proxy",
    description = {
      "Write a starter for a proxy on every node, and an address on one of them.",
      "Two nodes without a witness need no fencing device. Both then have the address during a split."
    },
    footer =
        "  drover config init proxy --node node1,node2 --address 192.0.2.10/24 --output-dir ./proxy")
final class ProxyStarterCommand extends StarterCommand {
  @Option(
      names = "--unit",
      paramLabel = "NAME",
      description = "The systemd service of the proxy (default: haproxy).")
  private String unitName = "haproxy";

  @Option(
      names = FloatingAddress.OPTION,
      paramLabel = FloatingAddress.LABEL,
      required = true,
      description = "An unused address for clients, which stays with a working proxy.")
  private String address = "";

  @Mixin private AddressOptions addressOptions = new AddressOptions();

  @Option(
      names = "--check-url",
      paramLabel = "URL",
      description = "A page that each node requests from its own proxy, to notice that it hangs.")
  private @Nullable String checkUrl;

  @Override
  boolean needsFencing() {
    return false;
  }

  @Override
  String usualName() {
    return "proxy";
  }

  @Override
  Starter createStarter(StarterNames names) {
    ServiceUnit unit = ServiceUnit.parse("--unit", unitName);
    TemplateValues values =
        new TemplateValues()
            .put("proxies", names.main("proxies"))
            .put("unit", names.isNamed() ? names.part("unit") : unit.resourceName())
            .put("single", names.part("address"))
            .put("agent", unit.agent())
            .put("check-url", OptionValues.url("--check-url", checkUrl));
    List<String> preparations = new ArrayList<>(addressOptions.addTo(values, names, address));
    KnownProgram.addChecks(values, unit, checkUrl);
    // The page of a check often has a port of its own, which says nothing about the clients.
    KnownProgram.usualPortOf(unit)
        .ifPresent(
            port -> values.put("endpoint", FloatingAddress.parse(address).withPage(port, "/")));
    preparations.add(
        "Let the proxy listen on all addresses, because it also runs on a node without the address.");
    // A unit that runs on every node has no guard, so it would start at each boot.
    preparations.add(
        "On every node, leave the start to Drover: systemctl disable --now "
            + ShellCommand.quote(unit.name()));
    ServiceLayout layout =
        new ServiceLayout(
            names.part("address"), List.of(names.main("proxies"), names.part("address")), null);
    return new Starter("proxy", "proxy", layout, values, preparations);
  }
}
