package dev.drover.model.plan;

import dev.drover.model.fact.ExecutionLimitKind;
import dev.drover.model.task.TaskName;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Holds the limits and timeouts for carrying out a transition.
 *
 * @param limits the maximum number of concurrent actions or attempts; unlimited if missing
 * @param fencingTimeout the timeout of a fencing device; zero if not configured
 * @param watchdogTimeout how long to wait until a node without fencing device has reset itself:
 *     negative to use the time that the node reported, zero to not rely on watchdogs
 * @param recheckInterval the maximum time until the next decision; zero if not configured
 * @param fatalTasks the tasks for which one failure sets the fail count to INFINITY, such as {@code
 *     stop}
 * @param lastTasks the tasks that start on a node only after all other actions there have completed
 * @param unmanaged the resources that the cluster leaves alone during the transition
 * @param quorumGrace how long each node continues normally after it lost quorum, by node name
 * @param fencingLevels the devices of each fencing level that rules chose for a node, in the order
 *     in which they are tried, by node name; for other nodes, the configuration decides
 * @param watchdogFallbacks the names of the nodes whose watchdog is the level after these
 * @param deviceAccess which fencing devices each node may use
 * @param timedWaits the times that the rules wait for
 * @param favouredMember the member of a pair that is to survive a split; null if the rules name
 *     none
 */
public record ExecutionPolicy(
    Map<ExecutionLimitKind, Integer> limits,
    Duration fencingTimeout,
    Duration watchdogTimeout,
    Duration recheckInterval,
    Set<TaskName> fatalTasks,
    Set<TaskName> lastTasks,
    UnmanagedResources unmanaged,
    Map<String, Duration> quorumGrace,
    Map<String, List<List<String>>> fencingLevels,
    Set<String> watchdogFallbacks,
    FencingDeviceAccess deviceAccess,
    TimedWaits timedWaits,
    @Nullable String favouredMember) {
  /** The policy without any limit or timeout. */
  public static final ExecutionPolicy UNLIMITED =
      new ExecutionPolicy(
          Map.of(),
          Duration.ZERO,
          Duration.ZERO,
          Duration.ZERO,
          Set.of(),
          Set.of(),
          UnmanagedResources.NONE,
          Map.of(),
          Map.of(),
          Set.of(),
          FencingDeviceAccess.UNRESTRICTED,
          TimedWaits.NONE,
          null);

  /** Returns a copy with other waits. */
  public ExecutionPolicy withTimedWaits(TimedWaits waits) {
    return new ExecutionPolicy(
        limits,
        fencingTimeout,
        watchdogTimeout,
        recheckInterval,
        fatalTasks,
        lastTasks,
        unmanaged,
        quorumGrace,
        fencingLevels,
        watchdogFallbacks,
        deviceAccess,
        waits,
        favouredMember);
  }

  /** Returns a limit; the largest integer if there is none. */
  public int limit(ExecutionLimitKind limitKind) {
    return limits.getOrDefault(limitKind, Integer.MAX_VALUE);
  }

  /**
   * Lists the resources that the cluster leaves alone, because they are unmanaged or in
   * maintenance.
   *
   * @param nodes the nodes on which this applies to all resources
   * @param resources the primitives to which this applies on all nodes, without instance number
   * @param unwatched by node name, the further primitives whose foreign starts do not count there
   */
  public record UnmanagedResources(
      Set<String> nodes, Set<String> resources, Map<String, Set<String>> unwatched) {
    /** Returns the primitives that are not probed on a node. */
    public Set<String> unwatchedOn(String node) {
      return unwatched.getOrDefault(node, Set.of());
    }

    /** All resources are managed. */
    public static final UnmanagedResources NONE =
        new UnmanagedResources(Set.of(), Set.of(), Map.of());
  }
}
