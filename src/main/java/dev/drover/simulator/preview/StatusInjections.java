package dev.drover.simulator.preview;

import dev.drover.controller.transition.OperationEffects.FailureCounter;
import dev.drover.controller.transition.RecordedResourceNames;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.OperationResult;
import dev.drover.model.status.ReportedClusterStatus.TicketState;
import dev.drover.model.task.TaskName;
import dev.drover.state.NodeDraft;
import dev.drover.state.OperationHistoryWriter;
import dev.drover.state.StatusDraft;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Changes a reported status before the cluster decides about it.
 *
 * @param quorate whether the cluster has quorum; null to keep the reported value
 * @param nodesUp nodes to report as online
 * @param nodesDown nodes to report as cleanly stopped, without an operation history
 * @param nodesFailing nodes to report as lost
 * @param operations results to add to the operation histories
 */
public record StatusInjections(
    @Nullable Boolean quorate,
    List<String> nodesUp,
    List<String> nodesDown,
    List<String> nodesFailing,
    List<String> ticketsGranted,
    List<String> ticketsRevoked,
    List<String> ticketsStandby,
    List<String> ticketsActivated,
    List<InjectedResult> operations) {

  /**
   * The result of the changes.
   *
   * @param state the changed state
   * @param modifications a line for each change, in order
   */
  record InjectionResult(ClusterState state, List<String> modifications) {}

  /** Returns whether nothing is changed. */
  boolean isEmpty() {
    return nodesUp.isEmpty()
        && nodesDown.isEmpty()
        && nodesFailing.isEmpty()
        && ticketsGranted.isEmpty()
        && ticketsRevoked.isEmpty()
        && ticketsStandby.isEmpty()
        && ticketsActivated.isEmpty()
        && operations.isEmpty()
        && quorate == null;
  }

  /**
   * Applies the changes.
   *
   * @param assessment the assessment of the unchanged state, which provides the known nodes and
   *     resources
   * @param fatalTasks the tasks whose first failure sets the fail count to infinity
   * @throws UnknownNameException if a change names an unknown node or resource
   */
  InjectionResult applyTo(
      ClusterState state, ClusterAssessment assessment, Set<TaskName> fatalTasks, Instant now)
      throws UnknownNameException {
    checkNodes(state, assessment);
    StatusDraft status = new StatusDraft(state);
    List<String> lines = new ArrayList<>();
    if (quorate != null) {
      status.setQuorum(quorate);
      lines.add("Setting quorum: " + quorate);
    }
    for (String node : nodesUp) {
      lines.add("Bringing node " + node + " online");
      if (state.status().findNode(node).filter(NodeState::belongsToCluster).isEmpty()) {
        status.node(node).set(NodeFlag.JOINED_AT, now.toEpochMilli());
      }
      status.node(node).markOnline();
    }
    for (String node : nodesDown) {
      lines.add("Taking node " + node + " offline");
      status.node(node).markOffline();
      status.node(node).clear();
    }
    for (String node : nodesFailing) {
      lines.add("Failing node " + node);
      status.node(node).markLost();
    }
    for (String ticket : ticketsGranted) {
      lines.add("Granting ticket " + ticket);
      status.updateTicket(
          ticket, t -> new TicketState(t.id(), true, t.standby(), t.lastGranted(), t.attributes()));
    }
    for (String ticket : ticketsRevoked) {
      lines.add("Revoking ticket " + ticket);
      status.updateTicket(
          ticket,
          t -> new TicketState(t.id(), false, t.standby(), t.lastGranted(), t.attributes()));
    }
    for (String ticket : ticketsStandby) {
      lines.add("Making ticket " + ticket + " standby");
      status.updateTicket(
          ticket, t -> new TicketState(t.id(), t.granted(), true, t.lastGranted(), t.attributes()));
    }
    for (String ticket : ticketsActivated) {
      lines.add("Activating ticket " + ticket);
      status.updateTicket(
          ticket,
          t -> new TicketState(t.id(), t.granted(), false, t.lastGranted(), t.attributes()));
    }
    RecordedResourceNames names = new RecordedResourceNames(assessment);
    for (InjectedResult operation : operations) {
      lines.add("Injecting " + operation + " into the configuration");
      injectResult(
          status.node(operation.node()),
          names,
          fatalTasks.contains(operation.task()),
          operation,
          now);
    }
    return new InjectionResult(status.toState(), List.copyOf(lines));
  }

  /** Checks that all named nodes are configured, implied by a resource, or reported. */
  private void checkNodes(ClusterState state, ClusterAssessment assessment)
      throws UnknownNameException {
    Set<String> known = new HashSet<>();
    assessment.nodes().forEach(node -> known.add(node.name()));
    state.status().nodes().forEach(node -> known.add(node.name()));
    List<String> injected = operations.stream().map(InjectedResult::node).toList();
    List<String> named =
        Stream.of(nodesUp, nodesDown, nodesFailing, injected).flatMap(List::stream).toList();
    for (String node : named) {
      if (!known.contains(node)) {
        throw UnknownNameException.ofNode(node, known);
      }
    }
  }

  private static void injectResult(
      NodeDraft node,
      RecordedResourceNames names,
      boolean isFatal,
      InjectedResult operation,
      Instant now)
      throws UnknownNameException {
    ResourceAssessment resource = names.assessment(operation.resource());
    if (resource == null) {
      throw UnknownNameException.ofResource(operation.resource(), names.resourceNames());
    }
    FailureCounter.count(
        node,
        operation.resource(),
        operation.task(),
        operation.intervalMs(),
        operation.exitCode(),
        isFatal,
        now);
    String historyName = names.historyName(node, operation.resource());
    OperationHistoryWriter.recordResult(
        node,
        OperationHistoryWriter.HistoryEntry.simple(
            historyName,
            historyName,
            resource.agent(),
            operation.task(),
            operation.intervalMs(),
            0),
        OperationResult.exited(operation.exitCode()),
        now);
  }

  /**
   * An operation result that the user injects, such as {@code web_monitor_10000@node1=7}.
   *
   * @param resource the name of the resource; for an instance of a clone with or without its number
   * @param task {@code monitor}, {@code start}, …
   * @param intervalMs the interval in milliseconds; 0 for an operation that does not recur
   * @param exitCode the exit code of the agent
   */
  public record InjectedResult(
      String resource, TaskName task, long intervalMs, String node, int exitCode) {
    /** The syntax of an injected result, with an example. */
    public static final String SYNTAX =
        "RESOURCE_TASK_INTERVAL@NODE=RC, such as web_monitor_10000@node1=7";

    // Resources and some tasks contain underscores, so the shortest name before a task is the
    // resource.
    private static final Pattern SPECIFICATION =
        Pattern.compile("(.+?)_(migrate_to|migrate_from|[^_@=]+)_(\\d{1,12})@([^@=]+)=(\\d{1,3})");

    /** Parses an injected result; empty if the text is invalid. */
    public static Optional<InjectedResult> parse(String text) {
      Matcher matcher = SPECIFICATION.matcher(text.strip());
      if (!matcher.matches()) {
        return Optional.empty();
      }
      return Optional.of(
          new InjectedResult(
              matcher.group(1),
              TaskName.of(matcher.group(2)),
              Long.parseLong(matcher.group(3)),
              matcher.group(4),
              Integer.parseInt(matcher.group(5))));
    }

    boolean matches(String resource, TaskName task, long intervalMs, String node) {
      return this.resource.equalsIgnoreCase(resource)
          && this.task.text().equalsIgnoreCase(task.text())
          && this.intervalMs == intervalMs
          && this.node.equalsIgnoreCase(node);
    }

    @Override
    public String toString() {
      return resource + "_" + task + "_" + intervalMs + "@" + node + "=" + exitCode;
    }
  }

  /** Reports an injection for a node or resource that the cluster does not have. */
  public static final class UnknownNameException extends Exception {
    private static final long serialVersionUID = 1L;

    private final String name;
    private final String expected;

    @SuppressWarnings("serial") // never serialized; List.copyOf is serializable in fact
    private final List<String> known;

    private UnknownNameException(String name, String expected, Collection<String> known) {
      super("found `" + name + "`, expected " + expected);
      this.name = name;
      this.expected = expected;
      this.known = known.stream().sorted().toList();
    }

    static UnknownNameException ofNode(String name, Collection<String> known) {
      return new UnknownNameException(name, "a node of this cluster", known);
    }

    static UnknownNameException ofResource(String name, Collection<String> known) {
      return new UnknownNameException(name, "a resource of this cluster", known);
    }

    /** Returns the unknown name. */
    public String name() {
      return name;
    }

    /** Describes what the name should refer to, such as {@code a node of this cluster}. */
    public String expected() {
      return expected;
    }

    /** Returns the known names. */
    public List<String> known() {
      return known;
    }
  }
}
