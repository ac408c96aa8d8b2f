package dev.drover.simulator.page;

import dev.drover.controller.transition.RecordedResourceNames;
import dev.drover.format.report.AssessmentReport;
import dev.drover.model.Role;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.ResourceAssessment;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * What runs where at one time, in the words of a timeline.
 *
 * @param nodes the state of each node
 * @param services the role of each service, by node
 */
record Placement(Map<String, String> nodes, Map<String, Map<String, String>> services) {
  private static final String FAILED = "Failed";

  static Placement of(ClusterAssessment assessment) {
    RecordedResourceNames names = new RecordedResourceNames(assessment);
    Map<String, String> nodes = AssessmentReport.nodeStates(assessment);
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
    return new Placement(nodes, running);
  }

  /** Records this as the state of a period without times. */
  void recordIn(TimelineRecorder recorder) {
    nodes.forEach((node, state) -> recorder.setNodeState(0, node, state));
    recorder.setServices(0, services, null);
  }
}
