package dev.drover.format.report;

import static dev.drover.format.xml.XmlElement.attributesOf;

import dev.drover.format.NodeNumber;
import dev.drover.format.xml.XmlWriter;
import dev.drover.model.NodeKind;
import dev.drover.model.ResourceKind;
import dev.drover.model.Role;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.ResourceAssessment;
import java.io.StringWriter;
import java.util.Locale;
import java.util.Map;

/**
 * Writes an assessment as XML like Pacemaker's {@code crm_mon --output-as=xml}, which resource
 * agents search for nodes and roles. Many agents do so by regular expressions, so the order of
 * attributes matters.
 */
public final class PacemakerStatusXml {
  /** The version of the format, which Pacemaker 2.1.5 writes. */
  private static final String FORMAT_VERSION = "2.25";

  private final ClusterAssessment assessment;
  private final String leader;
  private final XmlWriter xml;

  private PacemakerStatusXml(ClusterAssessment assessment, String leader, XmlWriter xml) {
    this.assessment = assessment;
    this.leader = leader;
    this.xml = xml;
  }

  /**
   * Writes nodes and resources.
   *
   * @param leader the name of the node that leads the cluster
   */
  public static String of(ClusterAssessment assessment, String leader) {
    StringWriter text = new StringWriter();
    XmlWriter xml = new XmlWriter(text);
    new PacemakerStatusXml(assessment, leader, xml).write();
    xml.endDocument();
    return text.toString();
  }

  private void write() {
    xml.startElement(
        "pacemaker-result",
        attributesOf("api-version", FORMAT_VERSION, "request", "crm_mon --output-as=xml"));
    xml.startElement("summary", Map.of());
    xml.writeEmptyElement(
        "current_dc",
        attributesOf("present", true, "name", leader, "with_quorum", assessment.quorate()));
    xml.endElement();
    xml.startElement("nodes", Map.of());
    assessment.nodes().forEach(this::writeNode);
    xml.endElement();
    xml.startElement("resources", Map.of());
    assessment.resources().forEach(resource -> write(resource, false));
    xml.endElement();
    xml.writeEmptyElement("status", attributesOf("code", 0, "message", "OK"));
    xml.endElement();
  }

  private void writeNode(NodeAssessment node) {
    long resources =
        assessment
            .primitives()
            .filter(resource -> resource.activeOn().contains(node.name()))
            .count();
    xml.writeEmptyElement(
        "node",
        attributesOf(
            "name", node.name(),
            "id", NodeNumber.of(node.id(), node.name()),
            "online", node.online(),
            "standby", node.standby(),
            "standby_onfail", node.standbyOnFail(),
            "maintenance", node.maintenance(),
            "pending", node.pending(),
            "unclean", node.uncleanReason() != null,
            "health", node.health(),
            "shutdown", node.shutdown(),
            "is_dc", node.name().equals(leader),
            "resources_running", resources,
            "type", node.kind() == NodeKind.MEMBER ? "member" : "remote"));
  }

  /**
   * Writes a resource and its members.
   *
   * @param isUnique whether an enclosing clone is globally unique, so that instances have a number
   */
  private void write(ResourceAssessment resource, boolean isUnique) {
    if (resource.kind() == ResourceKind.PRIMITIVE) {
      writePrimitive(resource, isUnique || resource.unique());
      return;
    }
    boolean isDisabled = resource.targetRole() == Role.STOPPED;
    xml.startElement(
        resource.kind().name().toLowerCase(Locale.ROOT),
        switch (resource.kind()) {
          case GROUP ->
              attributesOf(
                  "id", resource.id(),
                  "number_resources", resource.members().size(),
                  "managed", resource.managed(),
                  "disabled", isDisabled);
          case CLONE ->
              attributesOf(
                  "id", resource.id(),
                  "multi_state", resource.promotable(),
                  "unique", resource.unique(),
                  "managed", resource.managed(),
                  "disabled", isDisabled,
                  "failed", resource.failed(),
                  "failure_ignored", resource.failures().ignored());
          default ->
              attributesOf(
                  "id", resource.id(),
                  "unique", resource.unique(),
                  "managed", resource.managed(),
                  "failed", resource.failed());
        });
    resource.members().forEach(member -> write(member, isUnique || resource.unique()));
    xml.endElement();
  }

  private void writePrimitive(ResourceAssessment resource, boolean isUnique) {
    Map<String, String> attributes =
        attributesOf(
            "id", isUnique ? resource.displayName() : resource.baseName(),
            "resource_agent", resource.agent(),
            "role", resource.role().label(),
            "target_role", resource.targetRole() == null ? null : resource.targetRole().label(),
            "active", resource.role().isActive(),
            "orphaned", resource.removed(),
            "blocked", resource.blocked(),
            "managed", resource.managed(),
            "failed", resource.failed(),
            "failure_ignored", resource.failures().ignored(),
            "nodes_running_on", resource.activeOn().size());
    if (resource.activeOn().isEmpty()) {
      xml.writeEmptyElement("resource", attributes);
      return;
    }
    xml.startElement("resource", attributes);
    resource
        .activeOn()
        .forEach(node -> xml.writeEmptyElement("node", attributesOf("name", node, "cached", true)));
    xml.endElement();
  }
}
