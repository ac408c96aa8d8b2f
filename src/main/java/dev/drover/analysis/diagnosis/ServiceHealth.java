package dev.drover.analysis.diagnosis;

import dev.drover.analysis.observation.ClusterObservation;
import dev.drover.model.Grouping;
import dev.drover.model.Role;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.ResourceCheck;
import dev.drover.model.config.SettingSet;
import dev.drover.model.fact.ObservedCheckReport;
import dev.drover.model.plan.ClusterAssessment.ManagementMode;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.status.NodeState;
import dev.drover.model.task.Task;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the services whose health checks have failed, and have not passed since. */
public final class ServiceHealth {
  private final ClusterObservation observation;
  private final Set<String> nodesInMaintenance;

  private ServiceHealth(ClusterObservation observation) {
    this.observation = observation;
    this.nodesInMaintenance =
        observation.decision().assessment().nodes().stream()
            .filter(NodeAssessment::maintenance)
            .map(NodeAssessment::name)
            .collect(Collectors.toSet());
  }

  /**
   * Returns, for each primitive with checks, the nodes and times of the failures that no pass has
   * followed. A service has none if it is healthy, stays stopped, or is in maintenance.
   */
  public static SortedMap<String, SortedMap<String, Instant>> findFailures(
      ClusterObservation observation) {
    Map<String, List<CheckConfig>> checks = new HashMap<>();
    observation
        .state()
        .configuration()
        .allResources()
        .forEach(
            each -> checks.put(each.id(), CheckConfig.decisiveIn(SettingSet.combine(each.meta()))));
    ServiceHealth health = new ServiceHealth(observation);
    SortedMap<String, SortedMap<String, Instant>> failures = new TreeMap<>();
    observation
        .decision()
        .assessment()
        .primitives()
        .filter(each -> !checks.getOrDefault(each.baseName(), List.of()).isEmpty())
        .filter(each -> !CheckConfig.NODE_AGENT.equals(each.agent()))
        .collect(Grouping.by(each -> each.unique() ? each.id() : each.baseName()))
        .forEach((name, instances) -> {
          String primitive = instances.get(0).baseName();
          failures
              .computeIfAbsent(primitive, first -> new TreeMap<>())
              .putAll(
                  health.failuresOf(name, instances, checks.getOrDefault(primitive, List.of())));
        });
    return failures;
  }

  /** Returns the failed checks with {@code on-fail: report}, where they are running. */
  static List<ObservedCheckReport> findReports(ClusterObservation observation) {
    ServiceHealth health = new ServiceHealth(observation);
    Map<String, List<ResourceAssessment>> instances =
        observation
            .decision()
            .assessment()
            .primitives()
            .collect(Grouping.by(ResourceAssessment::baseName));
    List<ObservedCheckReport> reports = new ArrayList<>();
    for (ResourceCheck each : ResourceCheck.in(observation.state().configuration())) {
      if (each.check().onlyReports()) {
        instances.getOrDefault(each.resource(), List.of()).stream()
            .flatMap(instance -> health.nodesReporting(instance, each.check()))
            .distinct()
            .sorted()
            .forEach(node ->
                reports.add(new ObservedCheckReport(each.resource(), each.check().name(), node)));
      }
    }
    return reports;
  }

  private Stream<String> nodesReporting(ResourceAssessment instance, CheckConfig check) {
    String attribute =
        check.reportAttribute(instance.unique() ? instance.id() : instance.baseName());
    return checkedNodesOf(instance, List.of(check)).stream()
        .flatMap(name -> observation.state().status().findNode(name).stream())
        .filter(NodeState::belongsToCluster)
        .filter(node -> CheckConfig.REPORTED_FAILED.equals(node.attributes().get(attribute)))
        .map(NodeState::name);
  }

  /**
   * Returns the failures that still count, by node. While one instance of a clone passes, only
   * failures on the nodes of the other instances count.
   *
   * @param name the name in the attributes of the checks
   */
  private Map<String, Instant> failuresOf(
      String name, List<ResourceAssessment> instances, List<CheckConfig> checks) {
    Map<String, Instant> failures = new TreeMap<>();
    Set<String> passingNodes = new HashSet<>();
    for (NodeState node : observation.state().status().nodes()) {
      long failedAt = millis(node.privateAttributes(), CheckConfig.UNHEALTHY + name);
      long passedAt = millis(node.attributes(), CheckConfig.PASSED_AT + name);
      // In data of release 0.4.0, the mark was not removed.
      if (failedAt > passedAt) {
        failures.put(node.name(), Instant.ofEpochMilli(failedAt));
      } else if (passedAt > 0
          && passedAt != millis(node.attributes(), CheckConfig.OUTDATED_PASS + name)) {
        passingNodes.add(node.name());
      }
    }
    if (failures.isEmpty()) {
      return failures;
    }
    Set<String> checkedNodes = new HashSet<>();
    boolean hasPassingInstance = false;
    for (ResourceAssessment instance : instances) {
      for (String node : checkedNodesOf(instance, checks)) {
        checkedNodes.add(node);
        hasPassingInstance |= passingNodes.contains(node) && instance.activeOn().contains(node);
      }
    }
    if (hasPassingInstance || checkedNodes.isEmpty()) {
      failures.keySet().retainAll(checkedNodes);
    }
    return failures;
  }

  /** Returns the nodes on which checks of an instance run, or will run after the next actions. */
  private Set<String> checkedNodesOf(ResourceAssessment instance, List<CheckConfig> checks) {
    if (instance.maintenance()
        || instance.targetRole() == Role.STOPPED
        || observation.decision().assessment().management() != ManagementMode.NORMAL) {
      return Set.of();
    }
    Set<String> nodes = new HashSet<>();
    instance
        .roles()
        .forEach((node, role) -> {
          if (role.isActive() && anyApplies(checks, role == Role.PROMOTED)) {
            nodes.add(node);
          }
        });
    observation.decision().transition().executedActions().stream()
        .filter(action -> instance.id().equals(action.resource()) && action.node() != null)
        .filter(action -> action.task().isStartOrPromote())
        .filter(action -> anyApplies(checks, action.task() == Task.PROMOTE))
        .forEach(action -> nodes.add(action.node()));
    nodes.removeAll(nodesInMaintenance);
    return nodes;
  }

  private static boolean anyApplies(List<CheckConfig> checks, boolean isPromoted) {
    return checks.stream().anyMatch(check -> check.appliesTo(isPromoted));
  }

  /** Returns the time in an attribute; 0 if there is none. An operator can set any text. */
  private static long millis(Map<String, String> attributes, String name) {
    String text = attributes.getOrDefault(name, "");
    return text.matches("\\d{1,15}") ? Long.parseLong(text) : 0;
  }
}
