package dev.drover.cli.common;

import dev.drover.controller.state.ConfigurationOverride;
import dev.drover.controller.state.ConfigurationOverride.Kind;
import dev.drover.model.Role;
import java.util.LinkedHashMap;
import java.util.Map;

/** Writes a change beside the configuration as the arguments of the command that makes it. */
public final class OverrideArguments {
  private OverrideArguments() {}

  /** Returns the arguments; an override without a value is removed by them. */
  public static Map<String, String> of(ConfigurationOverride override) {
    Map<String, String> arguments = new LinkedHashMap<>();
    arguments.put("kind", override.kind() == Kind.LOCATION ? "PLACE" : override.kind().name());
    arguments.put("subject", override.target());
    arguments.put("name", override.name());
    String value = override.value();
    if (value != null) {
      arguments.put("value", value);
    }
    Role role = override.role();
    if (role != null) {
      arguments.put("role", role.label());
    }
    return arguments;
  }
}
