package dev.drover.format.cib;

import dev.drover.format.xml.XmlElement;
import dev.drover.model.AgentId;
import dev.drover.model.config.FileDefaults;
import dev.drover.model.status.Claim;
import dev.drover.model.status.ClusterMemory;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.OperationRecord;
import dev.drover.model.status.ReportedClusterStatus;
import dev.drover.model.status.ReportedClusterStatus.TicketState;
import dev.drover.model.status.ResourceHistory;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Writes the status as XML elements, one part after the other. */
final class StatusWriter {
  private StatusWriter() {}

  /**
   * Creates the element of each node and of the tickets, and passes each on before it creates the
   * next.
   */
  static void writeParts(ClusterState state, Consumer<XmlElement> consumer) {
    ReportedClusterStatus status = state.status();
    status.nodes().forEach(node -> consumer.accept(nodeElement(node)));
    if (!status.tickets().isEmpty()) {
      XmlElement tickets = XmlElement.of("tickets");
      status.tickets().forEach(ticket -> tickets.add(ticketElement(ticket)));
      consumer.accept(tickets);
    }
    if (!status.memory().equals(ClusterMemory.EMPTY)) {
      consumer.accept(MemoryElement.write(status.memory()));
    }
    FileDefaults defaults = state.configuration().fileDefaults();
    if (defaults != null) {
      consumer.accept(FileDefaultsElement.write(defaults));
    }
  }

  private static XmlElement nodeElement(NodeState node) {
    XmlElement element =
        XmlElement.of("node_state")
            .with("id", node.id())
            .with("uname", node.name())
            .with("remote_node", node.remote() ? true : null)
            .with("in_ccm", node.membershipStatus())
            .with("crmd", node.daemonStatus())
            .with("join", node.join())
            .with("expected", node.expected());
    element.attributes().putAll(node.flags());
    element.attributes().keySet().removeIf(flag -> flag.startsWith(Claim.FLAG_PREFIX));
    if (!node.attributes().isEmpty() || !node.utilization().isEmpty()) {
      XmlElement transients = element.add("transient_attributes").with("id", node.id());
      addValues(
          transients,
          "instance_attributes",
          SettingWriter.validId("status", node.id()),
          node.attributes());
      addValues(
          transients,
          "utilization",
          SettingWriter.validId("utilization", node.id()),
          node.utilization());
    }
    if (!node.history().isEmpty()) {
      XmlElement executor = element.add("lrm").with("id", node.id());
      XmlElement resources = executor.add("lrm_resources");
      node.history().forEach(history -> resources.add(historyElement(history)));
    }
    return element;
  }

  private static void addValues(
      XmlElement parent, String name, String id, Map<String, String> values) {
    if (!values.isEmpty()) {
      SettingWriter.addPairs(parent.add(name).with("id", id), id, values);
    }
  }

  private static XmlElement historyElement(ResourceHistory history) {
    AgentId agent = history.agent();
    XmlElement element =
        agent == null
            ? XmlElement.of("lrm_resource").with("id", history.resource())
            : ResourceWriter.elementWithAgent("lrm_resource", history.resource(), agent);
    element.attributes().putAll(history.attributes());
    history.operations().forEach(operation -> element.add(operationElement(operation)));
    return element;
  }

  private static XmlElement operationElement(OperationRecord operation) {
    return XmlElement.of("lrm_rsc_op")
        .with("id", operation.id())
        .with("operation_key", operation.key())
        .with("operation", operation.operation())
        .with("transition-key", SettingWriter.nullIfEmpty(operation.transitionKey()))
        .with("exit-reason", SettingWriter.nullIfEmpty(operation.exitReason()))
        .with("call-id", operation.callId())
        .with("rc-code", operation.exitCode())
        .with("op-status", operation.status())
        .with("interval", operation.intervalMs())
        .with("last-run", nullIfZero(operation.lastRun()))
        .with("last-rc-change", nullIfZero(operation.lastChange()))
        .with("migrate_source", operation.migrateSource())
        .with("migrate_target", operation.migrateTarget())
        .withAll(operation.attributes());
  }

  private static XmlElement ticketElement(TicketState ticket) {
    return XmlElement.of("ticket_state")
        .with("id", ticket.id())
        .with("granted", ticket.granted())
        .with("standby", ticket.standby() ? true : null)
        .with("last-granted", ticket.lastGranted() < 0 ? null : ticket.lastGranted())
        .withAll(ticket.attributes());
  }

  private static @Nullable Long nullIfZero(long seconds) {
    return seconds == 0 ? null : seconds;
  }
}
