package dev.drover.format.report;

import dev.drover.model.Role;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.NodeAssessment.RecoveryWaitCondition;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.plan.ResourceAssessment.BundleAssessment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Writes an assessment as JSON. */
final class AssessmentJson {
  private final JsonObjectWriter json;
  private final AssessmentQueries queries;

  AssessmentJson(JsonObjectWriter json, AssessmentQueries queries) {
    this.json = json;
    this.queries = queries;
  }

  void write() throws IOException {
    ClusterAssessment assessment = queries.assessment();
    json.writeBoolean("quorate", assessment.quorate());
    json.writeText("management", DecisionJson.toKebabCase(assessment.management()));
    if (!assessment.warnings().isEmpty()) {
      json.writeTexts("warnings", assessment.warnings());
    }
    json.writeList("nodes", assessment.nodes(), this::write);
    json.writeList("resources", assessment.resources(), this::write);
  }

  private void write(NodeAssessment node) throws IOException {
    json.writeText("id", node.id());
    json.writeText("name", node.name());
    json.writeText("kind", DecisionJson.toKebabCase(node.kind()));
    json.writeText("state", NodeSection.stateText(queries, node));
    json.writeBoolean("online", node.online());
    json.writeText("unclean", node.uncleanReason());
    json.writeText("container", node.container());
    json.writeText("health", node.health());
    List<String> flags = new ArrayList<>();
    addIf(flags, node.standby(), "standby");
    addIf(flags, node.standbyOnFail(), "standby-on-fail");
    addIf(flags, node.maintenance(), "maintenance");
    addIf(flags, node.pending(), "pending");
    addIf(flags, node.shutdown(), "shutdown");
    addIf(flags, !node.hasReported(), "never-seen");
    json.writeTexts("flags", flags);
    if (node.leftRunningCondition() != RecoveryWaitCondition.NOTHING) {
      Map<String, String> left = new LinkedHashMap<>();
      LeftRunningReport.rolesOn(queries.assessment(), node)
          .forEach((resource, role) -> left.put(resource, DecisionJson.toKebabCase(role)));
      json.writeTexts("leftRunning", left);
      json.writeText("awaited", DecisionJson.toKebabCase(node.leftRunningCondition()));
    }
  }

  private void write(ResourceAssessment resource) throws IOException {
    json.writeText("id", resource.id());
    json.writeText("name", resource.displayName());
    json.writeText("kind", DecisionJson.toKebabCase(resource.kind()));
    json.writeText("agent", resource.agent() == null ? null : resource.agent().toString());
    json.writeText("role", DecisionJson.toKebabCase(resource.role()));
    json.writeText(
        "targetRole",
        resource.targetRole() == null ? null : DecisionJson.toKebabCase(resource.targetRole()));
    Map<String, String> activeOn = new LinkedHashMap<>();
    for (String node : resource.activeOn()) {
      activeOn.put(
          node, DecisionJson.toKebabCase(resource.roles().getOrDefault(node, Role.UNKNOWN)));
    }
    json.writeTexts("activeOn", activeOn);
    json.writeTexts("failedOn", resource.failures().nodes());
    json.writeText("underWay", queries.showsPending() ? resource.pendingOperation() : null);
    json.writeText("lockedTo", resource.lockedTo());
    json.writeTexts("flags", flags(resource));
    BundleAssessment bundle = resource.bundle();
    if (bundle != null) {
      json.writeText("image", bundle.image());
    }
    if (resource.kind().isCollective()) {
      json.writeList("members", resource.members(), this::write);
    }
  }

  private static List<String> flags(ResourceAssessment resource) {
    List<String> flags = new ArrayList<>();
    addIf(flags, resource.removed(), "orphan");
    addIf(flags, resource.failed(), "failed");
    addIf(flags, resource.failures().ignored(), "failure-ignored");
    addIf(flags, resource.blocked(), "blocked");
    addIf(flags, resource.maintenance(), "maintenance");
    addIf(flags, !resource.managed(), "unmanaged");
    addIf(flags, resource.unique(), "unique");
    addIf(flags, resource.promotable(), "promotable");
    return flags;
  }

  private static void addIf(List<String> flags, boolean condition, String flag) {
    if (condition) {
      flags.add(flag);
    }
  }
}
