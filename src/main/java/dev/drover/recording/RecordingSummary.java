package dev.drover.recording;

import dev.drover.controller.MoveCauseFinder;
import dev.drover.format.report.ChangeSummary;
import dev.drover.model.config.Secrets;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.PlannedChange;
import dev.drover.model.plan.PlannedChange.NodeChange;
import dev.drover.model.plan.PlannedChange.ResourceChange;
import dev.drover.model.plan.StopReasons;
import dev.drover.protocol.LeaderToken;
import dev.drover.state.PolicyRevision;
import dev.drover.transport.peer.PeerIdentity;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the history shows of a recording. It contains no secrets.
 *
 * @param node the member that has decided
 * @param number counts the recordings of the member
 * @param time when it has decided, by its own clock
 * @param decider whether it was the leader, the survivor of a pair, without quorum, or shutting
 *     down alone
 * @param transition what the log lines of the decision end with, such as {@code [3.1.42]}; null if
 *     they have no such mark
 * @param changes the first changes of nodes and resources
 * @param changeCount the number of all changes
 * @param actions the first actions, which include probes and monitors
 * @param actionCount the number of all actions
 * @param subjects the nodes and resources of all changes, with their groups and clones
 * @param revision that of the policy which has decided; null for the built-in rules, and in a
 *     recording of 0.7.0
 */
public record RecordingSummary(
    String node,
    long number,
    Instant time,
    Decider decider,
    @Nullable String transition,
    List<Change> changes,
    int changeCount,
    List<String> actions,
    int actionCount,
    List<String> subjects,
    @Nullable String revision) {
  /** Sorts the decisions of all members, oldest first. */
  public static final Comparator<RecordingSummary> BY_TIME =
      Comparator.comparing(RecordingSummary::time)
          .thenComparing(RecordingSummary::node)
          .thenComparingLong(RecordingSummary::number);

  private static final int MAX_LISTED = 20;

  /**
   * The change of one node or resource.
   *
   * @param text such as {@code move web from n1 to n2}
   */
  public record Change(String text, @Nullable String reason) {
    public Change {
      text = text.intern();
      reason = reason == null ? null : reason.intern();
    }
  }

  public RecordingSummary {
    PeerIdentity.checkName("node", node);
    // A daemon keeps a thousand summaries in memory, and most of their texts recur.
    actions = actions.stream().map(String::intern).toList();
    subjects = subjects.stream().map(String::intern).toList();
    revision = revision == null ? null : revision.intern();
  }

  /** Returns the name by which commands select the recording, such as {@code n1-42}. */
  public String id() {
    return node + "-" + number;
  }

  /** Returns what a decision has in common with its recurrences. */
  public List<Object> content() {
    return List.of(
        changes.isEmpty() ? actions : changes.stream().map(Change::text).toList(), subjects);
  }

  /** Summarizes a decision, with the secrets in its reasons masked. */
  public static RecordingSummary of(
      String node, long number, MadeDecision made, RecordedPlan plan) {
    Decision decision = made.decision().decision();
    List<PlannedChange> changes = ChangeSummary.of(decision);
    // A reason may quote the output of an agent.
    Secrets secrets = RecordingMask.findSecrets(made.state(), Secrets.WITHOUT_METADATA);
    MoveCauseFinder causes = new MoveCauseFinder(made.state(), made.decision());
    LeaderToken token = made.token();
    return new RecordingSummary(
        node,
        number,
        made.time(),
        made.decider(),
        token == null ? null : token.logText(),
        changes.stream()
            .limit(MAX_LISTED)
            .map(new StopReasons(decision.assessment())::explain)
            .map(change -> {
              String reason = change.reason();
              if (reason == null
                  && change instanceof ResourceChange moved
                  && causes.isMovedByOperator(moved.resource())) {
                reason = "an operator's command";
              }
              return new Change(describe(change), reason == null ? null : secrets.maskText(reason));
            })
            .toList(),
        changes.size(),
        plan.actions().stream().limit(MAX_LISTED).toList(),
        plan.actions().size(),
        findSubjects(decision, changes),
        made.rules().isEmpty() ? null : PolicyRevision.fingerprintOf(made.rules()));
  }

  /** Returns a copy whose reasons lack further secrets. */
  RecordingSummary mask(Secrets secrets) {
    return new RecordingSummary(
        node,
        number,
        time,
        decider,
        transition,
        changes.stream()
            .map(change ->
                new Change(
                    change.text, change.reason == null ? null : secrets.maskText(change.reason)))
            .toList(),
        changeCount,
        actions,
        actionCount,
        subjects,
        revision);
  }

  private static String describe(PlannedChange planned) {
    if (planned instanceof NodeChange change) {
      if (change.kind() == PlannedChange.NodeChangeKind.SHUT_DOWN) {
        return "shut down " + change.node();
      }
      return "on".equals(change.method())
          ? "unfence " + change.node()
          : "fence %s (%s)".formatted(change.node(), change.method());
    }
    ResourceChange change = (ResourceChange) planned;
    return "%s %s %s%s"
        .formatted(
            change.kind().label().toLowerCase(Locale.ROOT),
            change.resource(),
            describePlace(change),
            change.blocked() ? " (blocked)" : "");
  }

  private static String describePlace(ResourceChange change) {
    String from = change.from();
    String to = change.to();
    if (from != null && to != null && !from.equals(to)) {
      return "from %s to %s".formatted(from, to);
    }
    return "on " + (to == null ? from : to);
  }

  private static List<String> findSubjects(Decision decision, List<PlannedChange> changes) {
    Set<String> names = new TreeSet<>();
    for (PlannedChange planned : changes) {
      if (planned instanceof NodeChange change) {
        names.add(change.node());
      } else if (planned instanceof ResourceChange change) {
        names.add(change.resource());
        Stream.of(change.from(), change.to()).filter(Objects::nonNull).forEach(names::add);
      }
    }
    decision
        .assessment()
        .allResources()
        .filter(
            resource -> resource.primitives().anyMatch(part -> names.contains(part.displayName())))
        .toList()
        .forEach(resource -> names.add(resource.baseName()));
    return List.copyOf(names);
  }
}
