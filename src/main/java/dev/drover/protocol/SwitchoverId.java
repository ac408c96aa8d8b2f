package dev.drover.protocol;

import dev.drover.state.ConfigurationOverride;
import dev.drover.state.SwitchoverRecord;
import java.util.List;
import java.util.Objects;

/**
 * Identifies a switchover, also for the next leader.
 *
 * @param resource the outermost resource
 * @param node the node to which it moves
 * @param endsAt the timeout, in milliseconds since 1970
 */
public record SwitchoverId(String resource, String node, long endsAt) {
  /** Returns the switchover that stores this move, which may be its return. */
  public static SwitchoverId of(ConfigurationOverride move) {
    SwitchoverRecord record = move.switchoverRecord();
    return record == null
        ? new SwitchoverId(move.target(), move.name(), Objects.requireNonNull(move.endsAt()))
        : new SwitchoverId(move.target(), record.target(), record.endsAt());
  }

  /** Returns the switchovers in progress. */
  public static List<SwitchoverId> findAll(List<ConfigurationOverride> overrides) {
    return overrides.stream()
        .filter(each -> each.belongsToSwitchover() && each.movesResource())
        .map(SwitchoverId::of)
        .toList();
  }

  /** Returns the bans of switchovers whose move another command has replaced or removed. */
  public static List<ConfigurationOverride> findAbandonedBans(
      List<ConfigurationOverride> overrides) {
    List<ConfigurationOverride> inUse =
        findAll(overrides).stream().flatMap(id -> id.selectOverrides(overrides).stream()).toList();
    return overrides.stream()
        .filter(each -> each.belongsToSwitchover() && !inUse.contains(each))
        .toList();
  }

  /** Returns the overrides of this switchover, also those that are stored without its mark. */
  public List<ConfigurationOverride> selectOverrides(List<ConfigurationOverride> overrides) {
    return overrides.stream()
        .filter(each ->
            each.target().equals(resource) && each.endsAt() != null && of(each).endsAt == endsAt)
        .toList();
  }
}
