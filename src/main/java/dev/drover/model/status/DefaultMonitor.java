package dev.drover.model.status;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * What is known of a monitor that a primitive has only by default.
 *
 * @param hasSucceeded whether it has ever found the service running
 * @param missingOn the nodes on which its latest result was a failure that did not count
 */
public record DefaultMonitor(
    String primitive, long intervalMs, boolean hasSucceeded, List<String> missingOn) {
  /** Returns a monitor that has had no result. */
  public static DefaultMonitor unused(String primitive, long intervalMs) {
    return new DefaultMonitor(primitive, intervalMs, false, List.of());
  }

  /** Returns a text that is the same for all states of this monitor. */
  public String key() {
    return primitive + " " + intervalMs;
  }

  /** Returns the state after it has shown that it works on a node. */
  public DefaultMonitor countingOn(String node) {
    List<String> others = missingOn.stream().filter(each -> !each.equals(node)).toList();
    return new DefaultMonitor(primitive, intervalMs, true, others);
  }

  /** Returns the state after a failure that does not count. */
  public DefaultMonitor ignoredOn(String node) {
    Set<String> nodes = new TreeSet<>(missingOn);
    nodes.add(node);
    return new DefaultMonitor(primitive, intervalMs, hasSucceeded, List.copyOf(nodes));
  }
}
