package dev.drover.daemon.switchover;

import dev.drover.protocol.SwitchoverProgress;
import dev.drover.protocol.SwitchoverProgress.Phase;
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
