package dev.drover.cli.configuration;

import java.util.List;
import picocli.CommandLine.Parameters;

/** The parameters of commands about several fencing devices. */
public final class DeviceNames {
  @Parameters(arity = "1..*", paramLabel = "DEVICE", description = "The names of the devices.")
  private List<String> names = List.of();

  List<String> get() {
    return names;
  }
}
