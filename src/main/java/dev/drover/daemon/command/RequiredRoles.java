package dev.drover.daemon.command;

import dev.drover.change.OperatingSettings;
import dev.drover.protocol.CommandArguments;
import dev.drover.protocol.OperatorRequest.OverrideConfiguration;
import dev.drover.state.ConfigurationOverride.Kind;
import dev.drover.transport.peer.OperatorRole;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Tells which role an operator needs to change a setting. */
public final class RequiredRoles {
  private RequiredRoles() {}

  /** Returns the text for an operator whose role does not suffice. */
  public static String rejection(String operator, OperatorRole role, OperatorRole requiredRole) {
    return "this command requires the role `%s`, but the certificate of `%s` has the role `%s`%nhint: ask an administrator, or create another certificate with `drover cluster operator add`"
        .formatted(requiredRole, operator, role);
  }

  public static OperatorRole roleForAttribute(Map<String, String> arguments) {
    return OperatingSettings.isAboutFencing(arguments.getOrDefault("name", ""))
        ? OperatorRole.ADMINISTER
        : OperatorRole.OPERATE;
  }

  public static OperatorRole roleForOverride(Map<String, String> arguments) {
    Kind kind = OverrideConfiguration.findKind(new CommandArguments(arguments)).orElse(null);
    return roleFor(kind, arguments.getOrDefault("name", ""));
  }

  /** Other options of resources and the cluster could, for example, switch fencing off. */
  public static OperatorRole roleFor(@Nullable Kind kind, String name) {
    boolean isAboutPlacement =
        kind == Kind.LOCATION
            || (kind == Kind.NODE_ATTRIBUTE && !OperatingSettings.isAboutFencing(name))
            || (kind == Kind.RESOURCE_OPTION && OperatingSettings.isStateOption(name));
    return isAboutPlacement ? OperatorRole.OPERATE : OperatorRole.ADMINISTER;
  }
}
