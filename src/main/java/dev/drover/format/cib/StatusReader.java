package dev.drover.format.cib;

import dev.drover.format.InputException;
import dev.drover.format.xml.XmlElement;
import dev.drover.model.AgentId;
import dev.drover.model.config.SettingSet;
import dev.drover.model.status.ClusterMemory;
import dev.drover.model.status.FailCount;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.OperationRecord;
import dev.drover.model.status.ReportedClusterStatus;
import dev.drover.model.status.ReportedClusterStatus.TicketState;
import dev.drover.model.status.ResourceHistory;
import dev.drover.model.task.TaskName;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the status section of a CIB, and the attributes of its root element. */
final class StatusReader {
  /** Action number, transition number, expected exit code and id of the leader. */
  private static final Pattern TRANSITION_KEY =
      Pattern.compile("\\s*[+-]?\\d+:\\s*[+-]?\\d+:\\s*([+-]?\\d{1,9}):.+");

  /** Attributes that {@link OperationRecord} has components for. */
  private static final Set<String> OPERATION_ATTRIBUTES =
      Set.of(
          "id",
          "operation_key",
          "operation",
          "interval",
          "call-id",
          "op-status",
          "rc-code",
          "transition-key",
          "last-run",
          "last-rc-change",
          "exit-reason",
          "migrate_source",
          "migrate_target");

  private static final Set<String> NODE_ATTRIBUTES =
      Set.of("id", "uname", "remote_node", "in_ccm", "crmd", "join", "expected");
  private static final Set<String> AGENT_ATTRIBUTES = Set.of("id", "class", "provider", "type");
  private static final Set<String> TICKET_ATTRIBUTES =
      Set.of("id", "granted", "standby", "last-granted");

  private final CibDocument document;
  private final SettingReader settingReader;

  StatusReader(CibDocument document, SettingReader settingReader) {
    this.document = document;
    this.settingReader = settingReader;
  }

  ReportedClusterStatus read(XmlElement cib) throws InputException {
    List<NodeState> nodes = new ArrayList<>();
    List<TicketState> tickets = new ArrayList<>();
    ClusterMemory memory = ClusterMemory.EMPTY;
    for (XmlElement child : cib.grandchildren("status").toList()) {
      if (child.is("node_state") && hasId(child)) {
        nodes.add(readNode(child));
      } else if (child.is("tickets")) {
        readTickets(child, tickets);
      } else if (child.is(MemoryElement.NAME)) {
        memory = MemoryElement.read(document, child);
      }
    }
    String leader = cib.get("dc-uuid");
    return new ReportedClusterStatus(
            document.booleanValue(cib, "have-quorum", false),
            leader == null || leader.isEmpty() || leader.equals("0") ? null : leader,
            cib.get("execution-date") == null ? null : document.number(cib, "execution-date", 0),
            nodes,
            tickets,
            document.number(cib, "no-quorum-panic", 0) != 0,
            null,
            null)
        .withMemory(memory);
  }

  private NodeState readNode(XmlElement element) throws InputException {
    String id = document.requiredAttribute(element, "id");
    Optional<XmlElement> transientAttributes = element.child("transient_attributes");
    Map<String, ResourceHistory> history = new LinkedHashMap<>();
    for (XmlElement list :
        element.grandchildren("lrm").filter(e -> e.is("lrm_resources")).toList()) {
      for (XmlElement resource : list.children("lrm_resource").toList()) {
        if (hasId(resource)) {
          history.merge(resource.id(), readHistory(resource), StatusReader::combine);
        }
      }
    }
    return new NodeState(
        id,
        element.get("uname", id),
        document.booleanValue(element, "remote_node", false),
        element.get("in_ccm"),
        element.get("crmd"),
        element.get("join"),
        element.get("expected"),
        attributesExcept(element, NODE_ATTRIBUTES),
        FailCount.withOperations(readValues(transientAttributes, "instance_attributes")),
        readValues(transientAttributes, "utilization"),
        List.copyOf(history.values()),
        Map.of());
  }

  /** Returns whether an element has an id. If not, warns that it is ignored, as in Pacemaker. */
  private boolean hasId(XmlElement element) {
    if (element.get("id") == null) {
      document.addWarning(
          element, element.toString(), "an attribute `id`: the element is ignored", null);
      return false;
    }
    return true;
  }

  /**
   * Combines two entries for the same resource on one node. A probe with the same call id as
   * another operation came before it, and is left out.
   */
  private static ResourceHistory combine(ResourceHistory first, ResourceHistory second) {
    Map<String, OperationRecord> records = new LinkedHashMap<>();
    Set<Integer> otherCalls = new HashSet<>();
    for (ResourceHistory history : List.of(first, second)) {
      for (OperationRecord operation : history.operations()) {
        records.merge(operation.id(), operation, (one, other) -> isNewer(other, one) ? other : one);
        if (!operation.recordsProbe()) {
          otherCalls.add(operation.callId());
        }
      }
    }
    records
        .values()
        .removeIf(operation -> operation.recordsProbe() && otherCalls.contains(operation.callId()));
    return new ResourceHistory(
        first.resource(), first.agent(), first.attributes(), List.copyOf(records.values()));
  }

  private static boolean isNewer(OperationRecord one, OperationRecord other) {
    return one.callId() == other.callId() ? other.recordsProbe() : one.callId() > other.callId();
  }

  private Map<String, String> readValues(Optional<XmlElement> parent, String childName)
      throws InputException {
    Map<String, String> values = new LinkedHashMap<>();
    if (parent.isPresent()) {
      for (SettingSet set :
          settingReader.readSets(parent.get(), childName, SettingReader.SettingKind.OTHER)) {
        set.values().forEach(values::putIfAbsent);
      }
    }
    return values;
  }

  private ResourceHistory readHistory(XmlElement element) throws InputException {
    List<OperationRecord> operations = new ArrayList<>(element.children().size());
    for (XmlElement child : element.children()) {
      if (child.name().equals("lrm_rsc_op") && hasId(child)) {
        readOperation(child).ifPresent(operations::add);
      }
    }
    String id = document.requiredAttribute(element, "id");
    return new ResourceHistory(
        id,
        readAgent(element),
        document.intern(attributesExcept(element, AGENT_ATTRIBUTES)),
        operations);
  }

  private @Nullable AgentId readAgent(XmlElement element) {
    String standard = element.get("class");
    String type = element.get("type");
    return standard == null || type == null
        ? null
        : document.intern(new AgentId(standard, element.get("provider"), type));
  }

  private void readTickets(XmlElement list, List<TicketState> tickets) throws InputException {
    for (XmlElement element : list.children("ticket_state").filter(this::hasId).toList()) {
      tickets.add(
          new TicketState(
              document.requiredAttribute(element, "id"),
              document.booleanValue(element, "granted", false),
              document.booleanValue(element, "standby", false),
              document.number(element, "last-granted", -1),
              attributesExcept(element, TICKET_ATTRIBUTES)));
    }
  }

  static Map<String, String> attributesExcept(XmlElement element, Set<String> names) {
    Map<String, String> rest = new LinkedHashMap<>();
    for (Map.Entry<String, String> attribute : element.attributes().entrySet()) {
      if (!names.contains(attribute.getKey())) {
        rest.put(attribute.getKey(), attribute.getValue());
      }
    }
    return rest;
  }

  /**
   * Reads an {@code <lrm_rsc_op>}: the last result of one operation.
   *
   * @return empty if the record contains no result
   */
  private Optional<OperationRecord> readOperation(XmlElement element) throws InputException {
    if (element.get("op-status") == null
        || element.get("rc-code") == null
        || element.get("operation") == null) {
      return Optional.empty();
    }
    String id = document.requiredAttribute(element, "id");
    String key = element.get("transition-key", "");
    return Optional.of(
        new OperationRecord(
            id,
            element.get("operation_key", id),
            TaskName.of(element.get("operation", "")),
            document.number(element, "interval", 0),
            (int) document.number(element, "call-id", -1),
            (int) document.number(element, "op-status", -1),
            (int) document.number(element, "rc-code", 0),
            expectedExitCode(key),
            key,
            document.number(element, "last-run", 0),
            document.number(element, "last-rc-change", 0),
            element.get("exit-reason", ""),
            element.get("migrate_source"),
            element.get("migrate_target"),
            document.intern(attributesExcept(element, OPERATION_ATTRIBUTES))));
  }

  /** Returns the expected exit code of a transition key; −1 if the key is invalid. */
  private static int expectedExitCode(String key) {
    Matcher matcher = TRANSITION_KEY.matcher(key);
    return matcher.matches() ? Integer.parseInt(matcher.group(1)) : -1;
  }
}
