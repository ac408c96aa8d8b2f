package dev.drover.format.report;

import dev.drover.format.ShellCommand;
import dev.drover.model.config.LocationConstraint;
import dev.drover.model.plan.DecisionExplanation.IneffectiveMove;
import dev.drover.model.plan.StateReference;
import dev.drover.model.plan.SubjectExplanation.Advice;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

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
    String owner = ShellCommand.quote(reference.owner());
    String name = ShellCommand.quote(reference.name());
    return Optional.ofNullable(
            switch (reference.kind()) {
              case CLUSTER_OPTION -> "property unset " + name;
              case RESOURCE_OPTION -> {
                if (reference.owner().isEmpty()) {
                  yield "resource defaults %s=".formatted(name);
                }
                yield name.equals("target-role")
                    ? "resource enable " + owner
                    : "resource meta %s %s=".formatted(owner, name);
              }
              case NODE_ATTRIBUTE ->
                  switch (name) {
                    case "standby" -> "node unstandby " + owner;
                    case "maintenance" -> "node maintenance %s --off".formatted(owner);
                    case "shutdown" -> null; // only the node itself can end its shutdown
                    default -> "attribute unset %s %s".formatted(owner, name);
                  };
              case CONSTRAINT ->
                  LocationConstraint.isMadeByCommand(reference.name())
                      ? "resource clear " + owner
                      : null;
              case TICKET -> "ticket grant " + name;
              case FAILURES -> "resource cleanup " + owner;
              case UTILIZATION -> null;
              // Only the agent knows whether the data of a node is fit for promotion.
              case NODE, QUORUM, PROMOTION_SCORE -> null;
            })
        .map(command -> "drover " + command);
  }

  /** Returns the command for a piece of advice; empty if it has none. */
  static Optional<String> of(Advice advice) {
    return advice.arguments().isEmpty()
        ? Optional.empty()
        : Optional.of(
            advice.arguments().stream()
                .map(ShellCommand::quote)
                .collect(Collectors.joining(" ", "drover ", "")));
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
