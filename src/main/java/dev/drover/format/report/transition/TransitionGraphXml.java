package dev.drover.format.report.transition;

import dev.drover.format.xml.XmlElement;
import dev.drover.format.xml.XmlWriter;
import dev.drover.model.AgentId;
import dev.drover.model.NodeKind;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.plan.TransitionGraph.ActionDependency;
import dev.drover.model.task.Task;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Writes a transition graph in the XML format of Pacemaker. Each executed action has a synapse,
 * whose inputs are the actions that it waits for.
 */
public final class TransitionGraphXml {
  private final Decision decision;
  private final ActionNames names;
  private final Map<String, NodeAssessment> nodes = new HashMap<>();
  private final Map<Integer, Action> actions = new HashMap<>();
  private final Map<Integer, List<Action>> inputs = new HashMap<>();
  private final StringWriter text = new StringWriter();
  private final XmlWriter xml = new XmlWriter(text);

  private TransitionGraphXml(Decision decision) {
    this.decision = decision;
    names = new ActionNames(decision);
    decision.assessment().nodes().forEach(node -> nodes.put(node.name(), node));
    decision.transition().actions().forEach(action -> actions.put(action.id(), action));
    for (ActionDependency dependency : decision.transition().dependencies()) {
      Action before = actions.get(dependency.before());
      if (dependency.isInGraph() && before != null) {
        inputs.computeIfAbsent(dependency.after(), id -> new ArrayList<>()).add(before);
      }
    }
  }

  /** Writes the transition graph of a decision. */
  public static String of(Decision decision) {
    return new TransitionGraphXml(decision).write();
  }

  private String write() {
    xml.startElement(XmlElement.of("transition_graph").with("transition_id", "0"));
    int synapse = 0;
    for (Action action : decision.transition().executedActions()) {
      xml.startElement(XmlElement.of("synapse").with("id", Integer.toString(synapse++)));
      xml.startElement(XmlElement.of("action_set"));
      writeAction(action);
      xml.endElement();
      xml.startElement(XmlElement.of("inputs"));
      for (Action input : inputs.getOrDefault(action.id(), List.of())) {
        xml.startElement(XmlElement.of("trigger"));
        xml.writeTree(actionElement(input));
        xml.endElement();
      }
      xml.endElement();
      xml.endElement();
    }
    xml.endElement();
    xml.endDocument();
    return text.toString();
  }

  private void writeAction(Action action) {
    xml.startElement(actionElement(action));
    ResourceAssessment resource = names.resource(action);
    if (resource != null && resource.agent() != null && action.kind() != ExecutorKind.PSEUDO) {
      xml.writeTree(primitiveElement(action, resource.agent()));
    }
    if (action.task() == Task.UPDATE_MAINTENANCE) {
      xml.writeTree(XmlElement.of("attributes"));
      writeMaintenanceNodes(action.parameters());
      xml.endElement();
      return;
    }
    Map<String, String> options = new TreeMap<>();
    action
        .parameters()
        .forEach((name, value) -> options.put("CRM_meta_" + name.replace('-', '_'), value));
    if (action.intervalMs() > 0) {
      options.put("CRM_meta_interval", Long.toString(action.intervalMs()));
    }
    xml.writeTree(XmlElement.of("attributes").withAll(options));
    List<String> nodes = nodesTakenDown(action);
    if (!nodes.isEmpty()) {
      xml.startElement(XmlElement.of("downed"));
      nodes.forEach(id -> xml.writeTree(XmlElement.of("node").with("id", id)));
      xml.endElement();
    }
    xml.endElement();
  }

  private void writeMaintenanceNodes(Map<String, String> maintenanceByNode) {
    xml.startElement(XmlElement.of("maintenance"));
    maintenanceByNode.forEach((node, value) -> {
      XmlElement element = XmlElement.of("node").with("id", nodeId(node));
      xml.writeTree(element.with("node_in_maintenance", value.equals("true") ? "1" : "0"));
    });
    xml.endElement();
  }

  private static String elementName(Action action) {
    return switch (action.kind()) {
      case PSEUDO -> "pseudo_event";
      case FENCE, CLUSTER -> "crm_event";
      case RESOURCE -> "rsc_op";
    };
  }

  private XmlElement actionElement(Action action) {
    String key = names.executorKey(action);
    String node =
        action.kind() != ExecutorKind.PSEUDO || action.task() == Task.FENCE ? action.node() : null;
    return XmlElement.of(elementName(action))
        .with("id", action.id())
        .with("operation", action.task().text())
        .with("operation_key", key)
        .with("internal_operation_key", key.equals(action.key()) ? null : action.key())
        .with("on_node", node)
        .with("on_node_uuid", node == null ? null : nodeId(node));
  }

  private XmlElement primitiveElement(Action action, AgentId agent) {
    return XmlElement.of("primitive")
        .with("id", String.valueOf(names.configuredName(action)))
        .with("long-id", names.alternativeName(action))
        .with("class", agent.standard())
        .with("provider", agent.provider())
        .with("type", agent.type());
  }

  private String nodeId(String name) {
    NodeAssessment node = nodes.get(name);
    return node == null ? name : node.id();
  }

  /** Returns the ids of all nodes that an action takes down, so that their loss is expected. */
  private List<String> nodesTakenDown(Action action) {
    List<String> nodeIds = new ArrayList<>();
    String node = action.node();
    if (node == null) {
      return nodeIds;
    }
    boolean fences =
        action.task() == Task.FENCE && !"on".equals(action.parameters().get("stonith_action"));
    if (fences || action.task() == Task.SHUT_DOWN) {
      nodeIds.add(nodeId(node));
    }
    if (fences) {
      nodes.values().stream()
          .filter(guest -> isHostedOn(guest, node))
          .map(NodeAssessment::id)
          .sorted()
          .forEach(nodeIds::add);
    }
    if (action.task() == Task.STOP && isRemoteConnection(action) && !followsMigration(action)) {
      nodeIds.add(nodeId(String.valueOf(action.resource())));
    }
    return nodeIds;
  }

  private boolean isHostedOn(NodeAssessment guest, String host) {
    return guest.container() != null
        && decision
            .assessment()
            .primitives()
            .anyMatch(resource ->
                resource.id().equals(guest.container()) && host.equals(resource.currentNode()));
  }

  /** Returns whether an action belongs to the connection to a remote or guest node. */
  private boolean isRemoteConnection(Action action) {
    NodeAssessment node = nodes.get(String.valueOf(action.resource()));
    return node != null && node.kind() != NodeKind.MEMBER && action.kind() == ExecutorKind.RESOURCE;
  }

  private boolean followsMigration(Action stop) {
    return decision.transition().dependencies().stream()
        .filter(dependency -> dependency.after() == stop.id())
        .map(dependency -> actions.get(dependency.before()))
        .anyMatch(before ->
            before != null
                && String.valueOf(before.resource()).equals(stop.resource())
                && before.task() == Task.MIGRATE_FROM);
  }
}
