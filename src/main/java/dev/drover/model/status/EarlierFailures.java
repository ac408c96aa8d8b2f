package dev.drover.model.status;

import dev.drover.model.config.DefaultSettings;
import dev.drover.model.config.FileDefaults;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/**
 * Keeps the defaults of a cluster file from acting on failures that are older than they are. A new
 * threshold would move a healthy service, and a new retry would start one that was left stopped.
 */
public final class EarlierFailures {
  private final DefaultSettings settings;
  private final FileDefaults defaults;
  private final ReportedClusterStatus status;

  public EarlierFailures(ClusterState state, DefaultSettings settings) {
    FileDefaults stated = state.configuration().fileDefaults();
    this.settings = settings;
    this.defaults = stated == null ? FileDefaults.ALWAYS : stated;
    this.status = state.status();
  }

  /** Returns the defaults of a stored file that begin to apply at a time, in milliseconds. */
  public static FileDefaults beginDefaults(ReportedClusterStatus status, long time) {
    Set<String> failed = new TreeSet<>();
    Set<String> active = new HashSet<>();
    for (NodeState node : status.nodes()) {
      failed.addAll(FailCount.read(node.attributes(), InstanceName::primitiveOf).keySet());
      node.activeResources().forEach(name -> active.add(InstanceName.primitiveOf(name)));
    }
    List<String> down = failed.stream().filter(name -> !active.contains(name)).toList();
    return new FileDefaults(time, List.copyOf(failed), down, true);
  }

  /** Returns the default options of a resource, without those that would act on such failures. */
  public Map<String, String> defaultOptionsOf(String resource) {
    if (!defaults.failed().contains(resource)) {
      return settings.optionsOf(resource);
    }
    Map<String, String> options = new LinkedHashMap<>(settings.optionsOf(resource));
    long laterFailures =
        status.nodes().stream().mapToLong(node -> countLater(resource, node)).max().orElse(0);
    if ((laterFailures < DefaultSettings.FAILURES_PER_NODE && hasEarlierFailures(resource))
        || (settings.isCloned(resource) && wouldStopAnInstance(resource))) {
      options.remove(DefaultSettings.THRESHOLD);
    }
    if (defaults.down().contains(resource) && laterFailures == 0 && !hasStartedSince(resource)) {
      options.remove(DefaultSettings.RETRY_AFTER);
    }
    return options;
  }

  private boolean hasEarlierFailures(String primitive) {
    return status.nodes().stream()
        .anyMatch(node -> countAll(primitive, node) > countLater(primitive, node));
  }

  /** Whether a node with an active instance reaches the threshold only by earlier failures. */
  private boolean wouldStopAnInstance(String primitive) {
    return status.nodes().stream()
        .filter(node -> countAll(primitive, node) >= DefaultSettings.FAILURES_PER_NODE)
        .filter(node -> countLater(primitive, node) < DefaultSettings.FAILURES_PER_NODE)
        .flatMap(node -> node.activeResources().stream())
        .anyMatch(name -> InstanceName.primitiveOf(name).equals(primitive));
  }

  private static long countAll(String primitive, NodeState node) {
    FailCount all = FailCount.read(node.attributes(), InstanceName::primitiveOf).get(primitive);
    return all == null ? 0 : all.count().value();
  }

  private long countLater(String primitive, NodeState node) {
    long since = TimeUnit.MILLISECONDS.toSeconds(defaults.since());
    return FailureTimes.read(node.attributes()).stream()
        .filter(times -> InstanceName.primitiveOf(times.resource()).equals(primitive))
        .flatMap(times -> times.seconds().stream())
        .filter(seconds -> seconds > since)
        .count();
  }

  private boolean hasStartedSince(String primitive) {
    return status.memory().lastStarts().stream()
        .anyMatch(start ->
            InstanceName.primitiveOf(start.resource()).equals(primitive)
                && start.time() > defaults.since());
  }
}
