package dev.drover.daemon.command;

import dev.drover.controller.protocol.ClusterMessage.CommandRequest;
import dev.drover.controller.state.ConfigurationOverride;
import dev.drover.daemon.command.check.LocationRequest;
import dev.drover.daemon.command.check.ResourceStateComparison;
import dev.drover.transport.peer.OperatorRole;
import dev.drover.transport.peer.PeerIdentity;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides which role an operator needs for which command. The member that an operator is connected
 * to checks this, before it forwards a command to the leader.
 */
final class CommandPermissions {
  /** Shows the configuration without passwords. */
  static final String SHOW_MASKED_CONFIGURATION = "config-show-masked";

  /** Applies a configuration file that changes nothing but whether resources run. */
  static final String APPLY_RESOURCE_STATES = "config-apply-states";

  /** Node attributes by which a node is fenced, or is not fenced when it is lost. */
  private static final Set<String> FENCING_ATTRIBUTES = Set.of("terminate", "shutdown");

  /** The role for each command. All others are for administrators. */
  private static final Map<String, OperatorRole> REQUIRED_ROLES =
      Map.ofEntries(
          Map.entry(StatusReporter.VERB, OperatorRole.READ),
          Map.entry(ExplanationHandler.VERB, OperatorRole.READ),
          Map.entry("events", OperatorRole.READ),
          Map.entry("config-show", OperatorRole.READ),
          Map.entry("config-index", OperatorRole.READ),
          Map.entry("attribute-show", OperatorRole.READ),
          Map.entry("agent-list", OperatorRole.READ),
          Map.entry("agent-metadata", OperatorRole.READ),
          Map.entry(SHOW_MASKED_CONFIGURATION, OperatorRole.READ),
          Map.entry("clear", OperatorRole.OPERATE),
          Map.entry(LocationRequest.VERB, OperatorRole.OPERATE),
          Map.entry("cleanup", OperatorRole.OPERATE),
          Map.entry(FencingDeviceTester.VERB, OperatorRole.OPERATE),
          // With masked passwords, a preview would contain restarts because of them.
          Map.entry("config-plan", OperatorRole.OPERATE),
          Map.entry("config-plan-without", OperatorRole.OPERATE),
          Map.entry("config-apply", OperatorRole.OPERATE),
          Map.entry(APPLY_RESOURCE_STATES, OperatorRole.OPERATE));

  /**
   * What stands in for a command of operators with fewer rights. Leaders of older releases do not
   * know these commands, so they reject them.
   */
  private static final Map<OperatorRole, Map<String, String>> SUBSTITUTES =
      Map.of(
          OperatorRole.READ, Map.of("config-show", SHOW_MASKED_CONFIGURATION),
          OperatorRole.OPERATE, Map.of("config-apply", APPLY_RESOURCE_STATES));

  private CommandPermissions() {}

  /** Returns why an operator may not send a command; null if that is allowed. */
  static @Nullable String rejectionReason(PeerIdentity from, CommandRequest command) {
    OperatorRole role = OperatorRole.of(from.role()).orElseThrow();
    OperatorRole requiredRole = requiredRole(command);
    return role.includes(requiredRole) ? null : rejection(from.name(), role, requiredRole);
  }

  /** Returns the text for an operator whose role does not suffice. */
  static String rejection(String operator, OperatorRole role, OperatorRole requiredRole) {
    return "this needs the role `%s`, but the certificate of `%s` has the role `%s`%nMaybe an administrator can do it, or `drover cluster operator add` creates another certificate"
        .formatted(requiredRole, operator, role);
  }

  static OperatorRole requiredRole(CommandRequest command) {
    Map<String, String> arguments = command.arguments();
    return switch (command.command()) {
      case "amend", "amend-for" -> requiredRoleForOverride(arguments);
      case "attribute-set" ->
          isAboutFencing(arguments) ? OperatorRole.ADMINISTER : OperatorRole.OPERATE;
      default -> REQUIRED_ROLES.getOrDefault(command.command(), OperatorRole.ADMINISTER);
    };
  }

  /** Returns whether a node attribute could fence a node, or keep it from being fenced. */
  private static boolean isAboutFencing(Map<String, String> arguments) {
    String name = arguments.getOrDefault("name", "");
    return name.startsWith("#") || FENCING_ATTRIBUTES.contains(name);
  }

  /** Other options of resources and the cluster could, for example, switch fencing off. */
  private static OperatorRole requiredRoleForOverride(Map<String, String> arguments) {
    String kind = arguments.getOrDefault("kind", "");
    boolean isAboutPlacement =
        kind.equals("PLACE")
            || (kind.equals(ConfigurationOverride.Kind.NODE_ATTRIBUTE.name())
                && !isAboutFencing(arguments))
            || (kind.equals(ConfigurationOverride.Kind.RESOURCE_OPTION.name())
                && ResourceStateComparison.isStateOption(arguments.getOrDefault("name", "")));
    return isAboutPlacement ? OperatorRole.OPERATE : OperatorRole.ADMINISTER;
  }

  /** Returns the command that is carried out for an operator or node that sent one. */
  static String permittedVerb(PeerIdentity from, String verb) {
    return OperatorRole.of(from.role())
        .map(role -> SUBSTITUTES.getOrDefault(role, Map.of()))
        .map(substitutes -> substitutes.getOrDefault(verb, verb))
        .orElse(verb);
  }
}
