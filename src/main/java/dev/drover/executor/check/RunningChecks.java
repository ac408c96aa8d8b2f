package dev.drover.executor.check;

import dev.drover.model.status.CheckState;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The health checks that run on this node now. Thread-safe. */
public final class RunningChecks {
  private final Set<ResourceChecks> running = ConcurrentHashMap.newKeySet();

  public void add(ResourceChecks checks) {
    running.add(checks);
  }

  public void remove(ResourceChecks checks) {
    running.remove(checks);
  }

  /** Returns their states, sorted by resource and check. */
  public List<CheckState> states(String node) {
    return running.stream()
        .flatMap(checks -> checks.states(node).stream())
        .sorted(Comparator.comparing(CheckState::resource).thenComparing(CheckState::check))
        .toList();
  }

  /** Has the checks that set an attribute read their block time once more. */
  public void readBlockTime(String attribute) {
    running.forEach(checks -> checks.readBlockTime(attribute));
  }
}
