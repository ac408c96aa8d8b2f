package dev.drover.format.cib;

import dev.drover.format.xml.XmlElement;
import dev.drover.model.AgentId;
import dev.drover.model.status.Claim;
import dev.drover.model.status.ClusterMemory;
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
  static void writeParts(ReportedClusterStatus status, Consumer<XmlElement> consumer) {
    status.nodes().forEach(node -> consumer.accept(nodeElement(node)));
    if (!status.tickets().isEmpty()) {
      XmlElement tickets = XmlElement.of("tickets");
      status.tickets().forEach(ticket -> tickets.add(ticketElement(ticket)));
      consumer.accept(tickets);
    }
    if (!status.memory().equals(ClusterMemory.EMPTY)) {
      consumer.accept(MemoryElement.write(status.memory()));
    }
  }

  private static XmlElement nodeElement(NodeState node) {
    XmlElement element =
        XmlElement.of(
            "node_state",
            "id",
            node.id(),
            "uname",
            node.name(),
            "remote_node",
            node.remote() ? true : null,
            "in_ccm",
            node.membershipStatus(),
            "crmd",
            node.daemonStatus(),
            "join",
            node.join(),
            "expected",
            node.expected());
    element.attributes().putAll(node.flags());
    element.attributes().keySet().removeIf(flag -> flag.startsWith(Claim.FLAG_PREFIX));
    if (!node.attributes().isEmpty() || !node.utilization().isEmpty()) {
      XmlElement transients = element.add("transient_attributes", "id", node.id());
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
      XmlElement executor = element.add("lrm", "id", node.id());
      XmlElement resources = executor.add("lrm_resources");
      node.history().forEach(history -> resources.add(historyElement(history)));
    }
    return element;
  }

  private static void addValues(
      XmlElement parent, String name, String id, Map<String, String> values) {
    if (!values.isEmpty()) {
      SettingWriter.addPairs(parent.add(name, "id", id), id, values);
    }
  }

  private static XmlElement historyElement(ResourceHistory history) {
    AgentId agent = history.agent();
    XmlElement element =
        agent == null
            ? XmlElement.of("lrm_resource", "id", history.resource())
            : ResourceWriter.elementWithAgent("lrm_resource", history.resource(), agent);
    element.attributes().putAll(history.attributes());
    history.operations().forEach(operation -> element.add(operationElement(operation)));
    return element;
  }

  private static XmlElement operationElement(OperationRecord operation) {
    XmlElement element =
        XmlElement.of(
            "lrm_rsc_op",
            "id",
            operation.id(),
            "operation_key",
            operation.key(),
            "operation",
            operation.operation(),
            "transition-key",
            SettingWriter.nullIfEmpty(operation.transitionKey()),
            "exit-reason",
            SettingWriter.nullIfEmpty(operation.exitReason()),
            "call-id",
            operation.callId(),
            "rc-code",
            operation.exitCode(),
            "op-status",
            operation.status(),
            "interval",
            operation.intervalMs(),
            "last-run",
            nullIfZero(operation.lastRun()),
            "last-rc-change",
            nullIfZero(operation.lastChange()),
            "migrate_source",
            operation.migrateSource(),
            "migrate_target",
            operation.migrateTarget());
    element.attributes().putAll(operation.attributes());
    return element;
  }

  private static XmlElement ticketElement(TicketState ticket) {
    XmlElement element =
        XmlElement.of(
            "ticket_state",
            "id",
            ticket.id(),
            "granted",
            ticket.granted(),
            "standby",
            ticket.standby() ? true : null,
            "last-granted",
            ticket.lastGranted() < 0 ? null : ticket.lastGranted());
    element.attributes().putAll(ticket.attributes());
    return element;
  }

  private static @Nullable Long nullIfZero(long seconds) {
    return seconds == 0 ? null : seconds;
  }
}
