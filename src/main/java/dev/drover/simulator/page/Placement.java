package dev.drover.simulator.page;

import dev.drover.controller.transition.RecordedResourceNames;
import dev.drover.format.report.AssessmentReport;
import dev.drover.model.Role;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.ResourceAssessment;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What runs where at one time, in the words of a timeline.
 *
 * @param nodes the state of each node
 * @param uncleanNodes the nodes that have to be fenced
 * @param services the role of each service, by node
 */
public record Placement(
    Map<String, String> nodes,
    Set<String> uncleanNodes,
    Map<String, Map<String, String>> services) {
  static final String FAILED = "Failed";

  public static Placement of(ClusterAssessment assessment) {
    RecordedResourceNames names = new RecordedResourceNames(assessment);
    Map<String, String> nodes = AssessmentReport.nodeStates(assessment);
    Set<String> unclean = new HashSet<>();
    assessment.nodes().stream()
        .filter(node -> node.uncleanReason() != null)
        .forEach(node -> unclean.add(node.name()));
    Map<String, Map<String, String>> running = new LinkedHashMap<>();
    nodes.keySet().forEach(node -> running.put(node, new LinkedHashMap<>()));
    for (ResourceAssessment primitive : assessment.primitives().toList()) {
      for (Map.Entry<String, Role> role : primitive.roles().entrySet()) {
        boolean hasFailed = primitive.failures().nodes().contains(role.getKey());
        running
            .computeIfAbsent(role.getKey(), name -> new LinkedHashMap<>())
            .put(names.agentName(primitive.id()), hasFailed ? FAILED : role.getValue().label());
      }
    }
    return new Placement(nodes, unclean, running);
  }

  /**
   * Records this as the state from a time on.
   *
   * @param cause what has changed the services; null if that is unknown
   */
  void recordIn(TimelineRecorder recorder, long time, @Nullable String cause) {
    nodes.forEach((node, state) -> recorder.setNodeState(time, node, state));
    recorder.setServices(time, services, cause);
  }
}
