package dev.drover.model.plan;

import dev.drover.model.config.FencingTargetOptions.FencingCoverage;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * States which fencing devices each node may use, as the rules concluded.
 *
 * @param coverage the targets of the configured devices; may be empty if none is disabled or banned
 * @param disabled the devices that no node uses
 * @param bannedByNode the devices that a node does not use to fence others, by node name
 */
public record FencingDeviceAccess(
    FencingCoverage coverage, Set<String> disabled, Map<String, Set<String>> bannedByNode) {
  /** Every node may use every device. */
  public static final FencingDeviceAccess UNRESTRICTED =
      new FencingDeviceAccess(
          new FencingCoverage(Set.of(), Map.of(), Set.of()), Set.of(), Map.of());

  /**
   * Returns the devices that one node does not use for a target. Bans do not apply if the node is
   * its own target: a device is usually banned from its target only to be monitored elsewhere.
   */
  public Set<String> excludedDevices(String executor, String target) {
    Set<String> excluded = new TreeSet<>(disabled);
    if (!executor.equals(target)) {
      excluded.addAll(bannedByNode.getOrDefault(executor, Set.of()));
    }
    return excluded;
  }

  /**
   * Returns whether excluded devices leave one node no way to fence a target.
   *
   * @param levels the devices of each fencing level of the target; empty if it has no levels
   */
  public boolean prevents(String executor, String target, List<List<String>> levels) {
    Set<String> excluded = excludedDevices(executor, target);
    if (excluded.isEmpty()) {
      return false;
    }
    return levels.isEmpty()
        ? !coverage.coversWithout(target, excluded)
        : levels.stream()
            .noneMatch(
                level -> Collections.disjoint(level, excluded) && !coverage.onlyObserves(level));
  }

  /**
   * Chooses the member for an attempt to fence a target. Members with a usable device take turns.
   * If there is none, all take turns, and report why they failed.
   *
   * @param candidates the members that are available, in order; at least one
   */
  public String chooseExecutor(
      List<String> candidates, String target, List<List<String>> levels, int previousFailures) {
    List<String> permitted =
        candidates.stream().filter(member -> !prevents(member, target, levels)).toList();
    List<String> members = permitted.isEmpty() ? candidates : permitted;
    return members.get(previousFailures % members.size());
  }
}
