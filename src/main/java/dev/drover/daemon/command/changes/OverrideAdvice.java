package dev.drover.daemon.command.changes;

import dev.drover.change.ChangeEffect;
import dev.drover.change.NodeMode;
import dev.drover.format.report.StateReferenceCommands;
import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.plan.DecisionExplanation;
import dev.drover.state.ConfigurationOverride;
import java.util.List;
import java.util.Optional;

/** Adds the warnings of a command that may change overrides. */
final class OverrideAdvice implements CommandForecasts.Advice {
  private final List<ConfigurationOverride> changes;

  /** Precedes the reason why a move or ban has no effect. */
  private final String prefix;

  private OverrideAdvice(List<ConfigurationOverride> changes, String prefix) {
    this.changes = changes;
    this.prefix = prefix;
  }

  static OverrideAdvice forPreview(List<ConfigurationOverride> changes) {
    return new OverrideAdvice(changes, "warning: ");
  }

  static OverrideAdvice forCommit(List<ConfigurationOverride> changes) {
    return new OverrideAdvice(changes, "");
  }

  @Override
  public ChangeEffect addTo(ChangeEffect effect, DecisionExplanation explanation) {
    // The warning of a move or ban already names its hold.
    List<String> defeats =
        changes.stream()
            .filter(OverrideAdvice::isMoveOrBan)
            .findFirst()
            .flatMap(move -> explain(move, explanation))
            .map(text -> List.of(prefix + text))
            .orElseGet(effect::describeDefeats);
    // The clients of these commands ask for all outages beforehand.
    boolean isWarned =
        !changes.isEmpty()
            && changes.stream().allMatch(each -> isMoveOrBan(each) || isStandby(each));
    return effect
        .withWarnings(defeats)
        .withWarnings(isWarned ? List.of() : effect.describeUnfitTargets());
  }

  private static boolean isMoveOrBan(ConfigurationOverride change) {
    return change.kind() == ConfigurationOverride.Kind.LOCATION && change.value() != null;
  }

  private static boolean isStandby(ConfigurationOverride change) {
    return change.name().equals(NodeMode.STANDBY.attribute()) && change.value() != null;
  }

  /** Returns why a move or ban has no effect; empty if it has. */
  private static Optional<String> explain(
      ConfigurationOverride move, DecisionExplanation explanation) {
    return explanation
        .explainMove(
            move.target(),
            move.name(),
            Score.parse(String.valueOf(move.value()), Score.ZERO),
            move.role() == Role.PROMOTED)
        .map(StateReferenceCommands::describe);
  }
}
