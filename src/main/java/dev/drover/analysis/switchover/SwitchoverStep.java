package dev.drover.analysis.switchover;

import dev.drover.model.status.ExaminationFault;
import dev.drover.protocol.SwitchoverId;
import dev.drover.protocol.SwitchoverProgress;
import dev.drover.protocol.SwitchoverProgress.Phase;
import dev.drover.protocol.SwitchoverProgress.Stage;
import dev.drover.state.ConfigurationOverride;
import java.util.List;
import java.util.stream.Stream;

/**
 * What the leader does next in a switchover.
 *
 * @param replacements the overrides that take the place of its present ones; empty to keep those
 *     until it has ended
 * @param isServing whether the service is up on the target, and its checks have passed
 */
public record SwitchoverStep(
    SwitchoverProgress progress, List<ConfigurationOverride> replacements, boolean isServing) {
  SwitchoverStep(SwitchoverProgress progress, List<ConfigurationOverride> replacements) {
    this(progress, replacements, false);
  }

  static SwitchoverStep of(SwitchoverProgress progress) {
    return new SwitchoverStep(
        progress.hasEnded()
            ? new SwitchoverProgress(progress.stage(), progress.text(), Phase.FINISHED)
            : progress,
        List.of());
  }

  /** Returns the step that prolongs the watch until the agents say that the service serves. */
  public static SwitchoverStep awaitingService(SwitchoverId id) {
    String text =
        "%s has moved to %s, and is watched until it serves".formatted(id.resource(), id.node());
    return new SwitchoverStep(
        new SwitchoverProgress(Stage.MOVING, text, Phase.WATCHING), List.of(), true);
  }

  /** Returns the end of a switchover after which an agent keeps reporting an outage. */
  public static SwitchoverStep withoutService(SwitchoverId id, ExaminationFault outage) {
    return of(
        SwitchoverJudge.failed(
            id,
            "the service has moved, and stays there, but %s does not serve: %s%nhint: remove that cause; see `drover status`"
                .formatted(outage.subject().resource(), outage.reason())));
  }

  /** Returns the changes that this step makes to the present overrides of its switchover. */
  public List<ConfigurationOverride> toChanges(List<ConfigurationOverride> present) {
    if (replacements.isEmpty() && !progress.hasEnded()) {
      return List.of();
    }
    Stream<ConfigurationOverride> removals =
        present.stream()
            .filter(each -> replacements.stream().noneMatch(other -> other.replaces(each)))
            .map(ConfigurationOverride::exactRemoval);
    return Stream.concat(removals, replacements.stream()).toList();
  }
}
