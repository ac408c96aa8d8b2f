package dev.drover.daemon.command;

import dev.drover.model.config.CheckConfig;
import dev.drover.model.status.NodeState;
import dev.drover.state.StatusDraft;
import java.util.List;

/**
 * Marks the nodes on which the health checks of a resource have failed, until they pass.
 *
 * <p>The leader sees failures and passes in order, so the marks need no synchronized clocks. They
 * outlast fail counts and cleanups, which do not make a service healthy. No decision reads them.
 */
final class CheckFailureMarks {
  private CheckFailureMarks() {}

  /**
   * Handles the new value of a transient attribute.
   *
   * @param nodes all nodes before the change
   */
  static void update(
      StatusDraft status, List<NodeState> nodes, String node, String attribute, String value) {
    if (attribute.startsWith(CheckConfig.FAILED_AT)) {
      String resource = attribute.substring(CheckConfig.FAILED_AT.length());
      status.node(node).privateAttributes().put(CheckConfig.UNHEALTHY + resource, value);
    } else if (attribute.startsWith(CheckConfig.PASSED_AT)) {
      String resource = attribute.substring(CheckConfig.PASSED_AT.length());
      String mark = CheckConfig.UNHEALTHY + resource;
      nodes.stream()
          .filter(each -> each.privateAttributes().containsKey(mark))
          // Another instance of a clone has to pass by itself.
          .filter(each -> each.name().equals(node) || !each.activeResources().contains(resource))
          .forEach(each -> status.node(each.name()).privateAttributes().remove(mark));
    }
  }
}
