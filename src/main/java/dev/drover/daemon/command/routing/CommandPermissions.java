package dev.drover.daemon.command.routing;

import dev.drover.change.OperatingSettings;
import dev.drover.daemon.command.RequiredRoles;
import dev.drover.protocol.ClusterMessage.CommandRequest;
import dev.drover.protocol.OperatorRequest.ApplyConfiguration;
import dev.drover.protocol.OperatorRequest.PreviewConfiguration;
import dev.drover.protocol.OperatorRequest.ShowConfiguration;
import dev.drover.protocol.OperatorRequest.ShowMaskedConfiguration;
import dev.drover.protocol.OperatorRequest.ShowRecording;
import dev.drover.transport.peer.OperatorRole;
import dev.drover.transport.peer.PeerIdentity;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Checks the role of an operator against the {@link CommandTable}. The member that an operator is
 * connected to checks this, before it forwards a command to the leader.
 */
final class CommandPermissions {

  /** Applies a configuration file that changes nothing but {@link OperatingSettings}. */
  static final String APPLY_RESOURCE_STATES = "config-apply-states";

  /** What stands in for a command of operators with fewer rights. */
  private static final Map<OperatorRole, Map<String, String>> SUBSTITUTES =
      Map.of(
          OperatorRole.READ,
              Map.of(
                  ShowConfiguration.VERB,
                  ShowMaskedConfiguration.VERB,
                  ShowRecording.VERB,
                  ShowRecording.MASKED_VERB),
          OperatorRole.OPERATE, Map.of(ApplyConfiguration.VERB, APPLY_RESOURCE_STATES));

  private CommandPermissions() {}

  /** Returns why an operator may not send a command; null if that is allowed. */
  static @Nullable String rejectionReason(PeerIdentity from, CommandRequest command) {
    OperatorRole role = OperatorRole.of(from.role()).orElseThrow();
    OperatorRole requiredRole =
        CommandTable.requiredRole(permittedVerb(from, command.command()), command.arguments());
    if (role.includes(requiredRole)) {
      return null;
    }
    // A role that allows only the preview would not help an operator who wants the change.
    boolean isForAdministrators =
        command.arguments().containsKey(PreviewConfiguration.FOR_ADMINISTRATORS);
    return RequiredRoles.rejection(
        from.name(), role, isForAdministrators ? OperatorRole.ADMINISTER : requiredRole);
  }

  /** Returns the command that is carried out for an operator or node that sent one. */
  static String permittedVerb(PeerIdentity from, String verb) {
    return OperatorRole.of(from.role())
        .map(role -> SUBSTITUTES.getOrDefault(role, Map.of()))
        .map(substitutes -> substitutes.getOrDefault(verb, verb))
        .orElse(verb);
  }
}
