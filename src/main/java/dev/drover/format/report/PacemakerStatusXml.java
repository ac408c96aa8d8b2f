package dev.drover.format.report;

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
          xml.writeTree(XmlElement.of("status").with("code", 0).with("message", "OK"));
        });
  }

  /** Writes the result of a request that failed. */
  static String writeError(String request, int code, String message, String cause) {
    return writeResult(
        request,
        xml -> {
          xml.startElement(XmlElement.of("status").with("code", code).with("message", message));
          xml.startElement(XmlElement.of("errors"));
          xml.writeTextElement(XmlElement.of("error"), cause);
          xml.endElement();
          xml.endElement();
        });
  }

  private static String writeResult(String request, Consumer<XmlWriter> content) {
    StringWriter text = new StringWriter();
    XmlWriter xml = new XmlWriter(text);
    xml.startElement(
        XmlElement.of(ROOT).with("api-version", FORMAT_VERSION).with("request", request));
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
        ? XmlElement.of("current_dc").with("present", false)
        : XmlElement.of("current_dc")
            .with("present", true)
            .with("version", RELEASE + "-drover")
            .with("name", leader)
            // A witness may lead, although it is no node of the configuration.
            .with("id", nodeIds.getOrDefault(leader, Long.toString(NodeNumber.of(leader, leader))))
            .with("with_quorum", assessment.quorate());
  }

  XmlElement nodes() {
    Map<String, Long> resourceCounts =
        assessment
            .primitives()
            .flatMap(resource -> resource.activeOn().stream())
            .collect(Collectors.groupingBy(node -> node, Collectors.counting()));
    XmlElement list = XmlElement.of("nodes");
    for (NodeAssessment node : assessment.nodes()) {
      list.add("node")
          .with("name", node.name())
          .with("id", idOf(node))
          .with("online", node.online())
          .with("standby", node.standby())
          .with("standby_onfail", node.standbyOnFail())
          .with("maintenance", node.maintenance())
          .with("pending", node.pending())
          .with("unclean", node.uncleanReason() != null)
          .with("health", node.health().isEmpty() ? "green" : node.health())
          .with("shutdown", node.shutdown())
          .with("expected_up", expectedNodes.contains(node.name()))
          .with("is_dc", node.name().equals(leader))
          .with("resources_running", resourceCounts.getOrDefault(node.name(), 0L))
          .with("type", node.kind() == NodeKind.MEMBER ? "member" : "remote")
          .with("id_as_resource", node.container());
    }
    return list;
  }

  /** Lists the resources, except removed ones that have stopped. */
  XmlElement resources() {
    XmlElement list = XmlElement.of("resources");
    assessment.resources().stream()
        .filter(resource ->
            !resource.removed() || resource.primitives().anyMatch(each -> each.role().isActive()))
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
              XmlElement.of("group")
                  .with("id", resource.id())
                  .with("number_resources", resource.members().size())
                  .with("managed", resource.managed())
                  .with("disabled", isDisabled);
          case CLONE ->
              XmlElement.of("clone")
                  .with("id", resource.id())
                  .with("multi_state", resource.promotable())
                  .with("unique", resource.unique())
                  .with("managed", resource.managed())
                  .with("disabled", isDisabled)
                  .with("failed", resource.failed())
                  .with("failure_ignored", resource.failures().ignored())
                  .with("target_role", targetRole(resource));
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
        XmlElement.of("bundle")
            .with("id", resource.id())
            .with("type", isDocker ? "docker" : "podman")
            .with("image", bundle == null ? "" : bundle.image())
            .with("unique", resource.unique())
            .with("managed", resource.managed())
            .with("failed", resource.failed());
    if (bundle == null) {
      return element;
    }
    Map<String, ResourceAssessment> parts = new HashMap<>();
    resource.primitives().forEach(part -> parts.put(part.id(), part));
    for (BundleAssessment.Replica replica : bundle.replicas()) {
      XmlElement list = element.add("replica").with("id", replica.number());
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
        XmlElement.of("resource")
            .with("id", isUnique ? resource.displayName() : resource.baseName())
            .with("resource_agent", resource.agent())
            .with("role", pending == null || isMonitoring ? resource.role().label() : pending)
            .with("target_role", targetRole(resource))
            .with("active", resource.role().isActive())
            .with("orphaned", resource.removed())
            .with("blocked", resource.blocked())
            .with("managed", resource.managed())
            .with("failed", resource.failed())
            .with("failure_ignored", resource.failures().ignored())
            .with("nodes_running_on", resource.activeOn().size())
            .with("pending", isMonitoring ? pending : null)
            .with("locked_to", resource.lockedTo());
    for (String node : resource.activeOn()) {
      element
          .add("node")
          .with("name", node)
          .with("id", nodeIds.getOrDefault(node, node))
          .with("cached", onlineNodes.contains(node));
    }
    return element;
  }

  private static @Nullable String targetRole(ResourceAssessment resource) {
    return resource.targetRole() == null ? null : resource.targetRole().label();
  }
}
