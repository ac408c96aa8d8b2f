package dev.drover.format.report;

import static dev.drover.format.xml.XmlElement.attributesOf;

import dev.drover.format.NodeNumber;
import dev.drover.format.xml.XmlElement;
import dev.drover.format.xml.XmlWriter;
import dev.drover.model.NodeKind;
import dev.drover.model.Role;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.plan.ResourceAssessment.BundleAssessment;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.ReportedClusterStatus;
import dev.drover.model.task.Task;
import java.io.StringWriter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes an assessment as XML like Pacemaker's {@code crm_mon --output-as=xml}, which resource
 * agents search for nodes and roles. Many agents do so by regular expressions, so the order of
 * attributes matters.
 */
public final class PacemakerStatusXml {
  static final String ROOT = "pacemaker-result";

  /** The release of Pacemaker whose format this is, and the version of that format. */
  private static final String RELEASE = "2.1.5";

  private static final String FORMAT_VERSION = "2.25";

  private final ClusterAssessment assessment;
  private final @Nullable String leader;
  private final Set<String> expectedNodes;
  private final Set<String> onlineNodes;
  private final Map<String, String> nodeIds = new HashMap<>();

  PacemakerStatusXml(
      ClusterAssessment assessment, ReportedClusterStatus status, @Nullable String leader) {
    this.assessment = assessment;
    this.leader = leader;
    this.expectedNodes =
        status.nodes().stream()
            .filter(NodeState::shouldBeUp)
            .map(NodeState::name)
            .collect(Collectors.toSet());
    this.onlineNodes =
        assessment.nodes().stream()
            .filter(NodeAssessment::online)
            .map(NodeAssessment::name)
            .collect(Collectors.toSet());
    assessment.nodes().forEach(node -> nodeIds.put(node.name(), idOf(node)));
  }

  /**
   * Writes nodes and resources.
   *
   * @param leader the name of the node that leads the cluster
   */
  public static String of(
      ClusterAssessment assessment, ReportedClusterStatus status, String leader) {
    PacemakerStatusXml writer = new PacemakerStatusXml(assessment, status, leader);
    XmlElement summary = XmlElement.of("summary");
    summary.add(writer.leader());
    return write("crm_mon --output-as=xml", List.of(summary, writer.nodes(), writer.resources()));
  }

  /** Writes the result of a request that succeeded. */
  static String write(String request, List<XmlElement> sections) {
    return writeResult(
        request,
        xml -> {
          sections.forEach(xml::writeTree);
          xml.writeEmptyElement("status", attributesOf("code", 0, "message", "OK"));
        });
  }

  /** Writes the result of a request that failed. */
  static String writeError(String request, int code, String message, String cause) {
    return writeResult(
        request,
        xml -> {
          xml.startElement("status", attributesOf("code", code, "message", message));
          xml.startElement("errors", Map.of());
          xml.writeTextElement("error", Map.of(), cause);
          xml.endElement();
          xml.endElement();
        });
  }

  private static String writeResult(String request, Consumer<XmlWriter> content) {
    StringWriter text = new StringWriter();
    XmlWriter xml = new XmlWriter(text);
    xml.startElement(ROOT, attributesOf("api-version", FORMAT_VERSION, "request", request));
    content.accept(xml);
    xml.endElement();
    xml.endDocument();
    return text.toString();
  }

  private static String idOf(NodeAssessment node) {
    return node.kind() == NodeKind.MEMBER
        ? Long.toString(NodeNumber.of(node.id(), node.name()))
        : node.id();
  }

  XmlElement leader() {
    return leader == null
        ? XmlElement.of("current_dc", "present", false)
        : XmlElement.of(
            "current_dc",
            "present",
            true,
            "version",
            RELEASE + "-drover",
            "name",
            leader,
            // A witness may lead, although it is no node of the configuration.
            "id",
            nodeIds.getOrDefault(leader, Long.toString(NodeNumber.of(leader, leader))),
            "with_quorum",
            assessment.quorate());
  }

  XmlElement nodes() {
    Map<String, Long> resourceCounts =
        assessment
            .primitives()
            .flatMap(resource -> resource.activeOn().stream())
            .collect(Collectors.groupingBy(node -> node, Collectors.counting()));
    XmlElement list = XmlElement.of("nodes");
    for (NodeAssessment node : assessment.nodes()) {
      list.add(
          "node",
          "name",
          node.name(),
          "id",
          idOf(node),
          "online",
          node.online(),
          "standby",
          node.standby(),
          "standby_onfail",
          node.standbyOnFail(),
          "maintenance",
          node.maintenance(),
          "pending",
          node.pending(),
          "unclean",
          node.uncleanReason() != null,
          "health",
          node.health().isEmpty() ? "green" : node.health(),
          "shutdown",
          node.shutdown(),
          "expected_up",
          expectedNodes.contains(node.name()),
          "is_dc",
          node.name().equals(leader),
          "resources_running",
          resourceCounts.getOrDefault(node.name(), 0L),
          "type",
          node.kind() == NodeKind.MEMBER ? "member" : "remote",
          "id_as_resource",
          node.container());
    }
    return list;
  }

  /** Lists the resources, except removed ones that have stopped. */
  XmlElement resources() {
    XmlElement list = XmlElement.of("resources");
    assessment.resources().stream()
        .filter(
            resource ->
                !resource.removed()
                    || resource.primitives().anyMatch(each -> each.role().isActive()))
        .forEach(resource -> list.add(element(resource, resource.unique())));
    return list;
  }

  /**
   * Returns a resource with its members.
   *
   * @param isUnique whether it is in a globally unique clone, so that instances have a number
   */
  private XmlElement element(ResourceAssessment resource, boolean isUnique) {
    boolean isDisabled = resource.targetRole() == Role.STOPPED;
    XmlElement element =
        switch (resource.kind()) {
          case PRIMITIVE -> primitive(resource, isUnique);
          case GROUP ->
              XmlElement.of(
                  "group",
                  "id",
                  resource.id(),
                  "number_resources",
                  resource.members().size(),
                  "managed",
                  resource.managed(),
                  "disabled",
                  isDisabled);
          case CLONE ->
              XmlElement.of(
                  "clone",
                  "id",
                  resource.id(),
                  "multi_state",
                  resource.promotable(),
                  "unique",
                  resource.unique(),
                  "managed",
                  resource.managed(),
                  "disabled",
                  isDisabled,
                  "failed",
                  resource.failed(),
                  "failure_ignored",
                  resource.failures().ignored(),
                  "target_role",
                  targetRole(resource));
          case BUNDLE -> bundle(resource);
        };
    if (resource.bundle() == null) {
      resource
          .members()
          .forEach(member -> element.add(element(member, isUnique || member.unique())));
    }
    return element;
  }

  private XmlElement bundle(ResourceAssessment resource) {
    BundleAssessment bundle = resource.bundle();
    boolean isDocker =
        resource
            .primitives()
            .anyMatch(each -> each.agent() != null && each.agent().type().equals("docker"));
    XmlElement element =
        XmlElement.of(
            "bundle",
            "id",
            resource.id(),
            "type",
            isDocker ? "docker" : "podman",
            "image",
            bundle == null ? "" : bundle.image(),
            "unique",
            resource.unique(),
            "managed",
            resource.managed(),
            "failed",
            resource.failed());
    if (bundle == null) {
      return element;
    }
    Map<String, ResourceAssessment> parts = new HashMap<>();
    resource.primitives().forEach(part -> parts.put(part.id(), part));
    for (BundleAssessment.Replica replica : bundle.replicas()) {
      XmlElement list = element.add("replica", "id", replica.number());
      Stream.of(replica.address(), replica.service(), replica.container(), replica.connection())
          .flatMap(id -> Stream.ofNullable(parts.get(id)))
          .forEach(part -> list.add(primitive(part, part.unique())));
    }
    return element;
  }

  private XmlElement primitive(ResourceAssessment resource, boolean isUnique) {
    // Agents must not take an instance whose promotion is in progress for a promoted one.
    String pending = resource.pendingOperation();
    boolean isMonitoring = resource.pending() != null && resource.pending().task() == Task.MONITOR;
    XmlElement element =
        XmlElement.of(
            "resource",
            "id",
            isUnique ? resource.displayName() : resource.baseName(),
            "resource_agent",
            resource.agent(),
            "role",
            pending == null || isMonitoring ? resource.role().label() : pending,
            "target_role",
            targetRole(resource),
            "active",
            resource.role().isActive(),
            "orphaned",
            resource.removed(),
            "blocked",
            resource.blocked(),
            "managed",
            resource.managed(),
            "failed",
            resource.failed(),
            "failure_ignored",
            resource.failures().ignored(),
            "nodes_running_on",
            resource.activeOn().size(),
            "pending",
            isMonitoring ? pending : null,
            "locked_to",
            resource.lockedTo());
    for (String node : resource.activeOn()) {
      element.add(
          "node",
          "name",
          node,
          "id",
          nodeIds.getOrDefault(node, node),
          "cached",
          onlineNodes.contains(node));
    }
    return element;
  }

  private static @Nullable String targetRole(ResourceAssessment resource) {
    return resource.targetRole() == null ? null : resource.targetRole().label();
  }
}
