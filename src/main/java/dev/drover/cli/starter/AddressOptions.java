package dev.drover.cli.starter;

import dev.drover.cli.common.UsageException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Reads how the address of a starter reaches its node. */
final class AddressOptions {
  @Option(
      names = "--interface",
      paramLabel = "NAME",
      description =
          "The network interface for the address. A routed address, which is in no subnet of the nodes, needs it.")
  private @Nullable String networkInterface;

  /**
   * Adds the address, if there is one.
   *
   * @return what the operator must do for it
   */
  List<String> addTo(TemplateValues values, StarterNames names, @Nullable String text) {
    if (text == null) {
      if (networkInterface != null) {
        throw new UsageException("found `--interface` alone, expected also `--address`");
      }
      return List.of();
    }
    FloatingAddress address = FloatingAddress.parse(text);
    address.addTo(values);
    values.put("address", names.part("address"));
    if (networkInterface != null && !networkInterface.matches("\\w[\\w.-]{0,14}")) {
      throw OptionValues.invalid(
          "--interface", networkInterface, "the name of a network interface, such as eth0");
    }
    values.put("interface", networkInterface);
    if (!address.isSingleHost()) {
      return List.of();
    }
    String routing =
        "If a provider routes the address to one machine, add a resource that moves that route: see "
            + StarterCommand.manual("services.md");
    return networkInterface != null
        ? List.of(routing)
        : List.of(
            "If the address is in no subnet of the nodes, it cannot start: write the files again with `--interface`.",
            routing);
  }
}
