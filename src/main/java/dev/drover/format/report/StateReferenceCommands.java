package dev.drover.format.report;

import dev.drover.format.ShellCommand;
import dev.drover.model.config.LocationConstraint;
import dev.drover.model.plan.DecisionExplanation.IneffectiveMove;
import dev.drover.model.plan.StateReference;
import dev.drover.model.problem.Remedy;
import dev.drover.model.problem.RemedyKind;
import dev.drover.model.status.IneligibilityAttribute;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Returns the command that removes a part of the cluster state on which a decision is based.
 * Whoever wants to remove a constraint from the configuration should look at it first, so that
 * there is no command for that.
 */
public final class StateReferenceCommands {
  private static final Set<String> TEMPORARY_SETTINGS =
      Set.of("standby", "maintenance", "maintenance-mode", "is-managed", "target-role");

  private StateReferenceCommands() {}

  /** Whether operators turn a setting on for a while. Any other one may protect the service. */
  public static boolean isTemporarySetting(StateReference setting) {
    return TEMPORARY_SETTINGS.contains(setting.name());
  }

  /** Returns a command, ready to be copied; empty if no command can do that. */
  public static Optional<String> of(StateReference reference) {
    return remedyFor(reference).map(ShellCommand::of);
  }

  /** Returns the step that removes a part of the state; empty if no command can do that. */
  public static Optional<Remedy> remedyFor(StateReference reference) {
    String owner = reference.owner();
    String name = reference.name();
    return Optional.ofNullable(
        switch (reference.kind()) {
          case CLUSTER_OPTION -> RemedyKind.UNSET_CLUSTER_OPTION.of(name);
          case RESOURCE_OPTION -> {
            if (owner.isEmpty()) {
              yield RemedyKind.UNSET_RESOURCE_DEFAULT.of(name);
            }
            yield name.equals("target-role")
                ? RemedyKind.ENABLE_RESOURCE.of(owner)
                : RemedyKind.UNSET_RESOURCE_OPTION.of(owner, name);
          }
          case NODE_ATTRIBUTE -> remedyForAttribute(reference);
          case CONSTRAINT ->
              LocationConstraint.isMadeByCommand(name) ? RemedyKind.CLEAR_MOVES.of(owner) : null;
          case TICKET -> RemedyKind.GRANT_TICKET.of(name);
          case FAILURES -> RemedyKind.REPAIR_AND_CLEAN_UP.of(owner);
          case UTILIZATION -> null;
          // Only the agent knows whether the data of a node is fit for promotion.
          case NODE, QUORUM, PROMOTION_SCORE -> null;
        });
  }

  /** Whatever reports an attribute would set it again. Only the node can end its shutdown. */
  private static @Nullable Remedy remedyForAttribute(StateReference attribute) {
    String node = attribute.owner();
    String name = attribute.name();
    if (attribute.isTransient()) {
      return isTemporarySetting(attribute)
          ? RemedyKind.UNSET_TRANSIENT_ATTRIBUTE.of(node, name)
          : null;
    }
    if (IneligibilityAttribute.matches(name)) {
      // Its removal can lose data, so only the remedies that say so name that command.
      return null;
    }
    return switch (name) {
      case "standby" -> RemedyKind.END_STANDBY.of(node);
      case "maintenance" -> RemedyKind.END_NODE_MAINTENANCE.of(node);
      case "shutdown" -> null;
      default -> RemedyKind.UNSET_ATTRIBUTE.of(node, name);
    };
  }

  /** Describes why a move has no effect, with the first command that removes the obstacle. */
  public static String describe(IneffectiveMove move) {
    return move.sentence()
        + move.references().stream()
            .flatMap(reference -> of(reference).stream())
            .findFirst()
            .map("%nhint: `%s` removes this obstacle"::formatted)
            .orElse("");
  }
}
