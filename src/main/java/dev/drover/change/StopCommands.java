package dev.drover.change;

import dev.drover.format.ShellCommand;
import dev.drover.state.ConfigurationOverride;
import dev.drover.state.StopOption;

/** Writes the commands that make and end a {@linkplain StopOption stop}, for hints. */
public final class StopCommands {
  private StopCommands() {}

  static String toMake(ConfigurationOverride stop) {
    String target = ShellCommand.quote(stop.target());
    String setting = stop.name() + "=" + stop.value();
    StopOption option = StopOption.of(stop).orElseThrow();
    return switch (option) {
      case TARGET_ROLE, IS_MANAGED, RESOURCE_MAINTENANCE ->
          option == StopOption.TARGET_ROLE
                  && option.covers(stop.value(), option.toStop(target).value())
              ? "drover resource disable " + target
              : "drover resource meta %s %s".formatted(target, setting);
      case NODE_MAINTENANCE -> "drover node maintenance " + target;
      case CLUSTER_MAINTENANCE, STOP_ALL -> "drover property set " + setting;
    };
  }

  public static String toEnd(ConfigurationOverride stop) {
    String target = ShellCommand.quote(stop.target());
    return switch (StopOption.of(stop).orElseThrow()) {
      case TARGET_ROLE -> "drover resource enable " + target;
      case IS_MANAGED -> "drover resource manage " + target;
      case RESOURCE_MAINTENANCE -> "drover resource meta %s maintenance=".formatted(target);
      case NODE_MAINTENANCE -> "drover node unmaintenance " + target;
      case CLUSTER_MAINTENANCE, STOP_ALL -> "drover property unset " + stop.name();
    };
  }
}
