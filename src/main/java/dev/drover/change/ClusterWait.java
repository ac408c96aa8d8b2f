package dev.drover.change;

import dev.drover.change.ConfigurationStore.ConfigurationText;
import dev.drover.controller.protocol.ResponseData.ChangePreview;
import dev.drover.format.InputException;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNodes;
import dev.drover.model.Role;
import dev.drover.model.status.InstanceName;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;

/** Waits until a running cluster has carried out a change, and reports where resources run. */
public record ClusterWait(ClusterStore store) {
  /**
   * Where the resources of a change run.
   *
   * @param lines one for each primitive
   * @param isAsConfigured whether each primitive runs that should run
   * @param roles the highest role of any of them on each node where one is active
   */
  public record Outcome(List<String> lines, boolean isAsConfigured, Map<String, Role> roles) {}

  private static final String MONITORING = "Monitoring";

  /**
   * Waits until nothing is left to do.
   *
   * @return false if the time is over before
   */
  public boolean awaitCompletion(ConfigurationText configuration, Duration timeout)
      throws IOException, InputException {
    return Polling.await(timeout, () -> isCompleted(configuration));
  }

  private boolean isCompleted(ConfigurationText configuration) throws InputException {
    try {
      ChangePreview preview = store.preview(configuration).result().preview();
      return preview != null
          && !preview.hasActions()
          && primitives(readStatus()).stream().noneMatch(ClusterWait::hasOperation);
    } catch (IOException leaderChanges) {
      return false;
    }
  }

  private static boolean hasOperation(YamlNode.Mapping resource) {
    String operation = YamlNodes.getText(resource, "underWay");
    return operation != null && !operation.equals(MONITORING);
  }

  private YamlNode.Mapping readStatus() throws IOException, InputException {
    return YamlNodes.asMap(YamlNodes.get(store.readStatus(), "status"));
  }

  private static List<YamlNode.Mapping> primitives(YamlNode.Mapping parent) {
    List<YamlNode.Mapping> primitives = new ArrayList<>();
    for (String key : List.of("resources", "members")) {
      for (YamlNode.Mapping resource : YamlNodes.mapItems(YamlNodes.get(parent, key))) {
        primitives.addAll(
            "primitive".equals(YamlNodes.getText(resource, "kind"))
                ? List.of(resource)
                : primitives(resource));
      }
    }
    return primitives;
  }

  /** Returns where some resources run now. */
  public Outcome outcome(Set<String> names) throws IOException, InputException {
    List<String> lines = new ArrayList<>();
    Map<String, Role> roles = new HashMap<>();
    boolean isAsConfigured = true;
    for (YamlNode.Mapping resource : primitives(readStatus())) {
      String name = String.valueOf(YamlNodes.getText(resource, "name"));
      if (!names.contains(InstanceName.primitiveOf(name))) {
        continue;
      }
      if (YamlNodes.get(resource, "activeOn") instanceof YamlNode.Mapping nodes) {
        boolean isPromoted = false;
        for (String node : nodes.entries().keySet()) {
          Role role =
              Role.parse(String.valueOf(YamlNodes.getText(nodes, node))).orElse(Role.UNKNOWN);
          roles.merge(node, role, BinaryOperator.maxBy(Comparator.<Role>naturalOrder()));
          isPromoted |= role == Role.PROMOTED;
        }
        String operation = String.valueOf(YamlNodes.getText(resource, "underWay"));
        lines.add(
            "%s %s on %s%s"
                .formatted(
                    name,
                    hasOperation(resource) ? "is " + operation.toLowerCase(Locale.ROOT) : "runs",
                    String.join(", ", nodes.entries().keySet()),
                    isPromoted ? " (Promoted)" : ""));
      } else if ("stopped".equals(YamlNodes.getText(resource, "targetRole"))) {
        lines.add(name + " is stopped");
      } else {
        isAsConfigured = false;
        lines.add(name + " does not run: see `drover status`");
      }
    }
    return new Outcome(lines, isAsConfigured, roles);
  }
}
