package dev.drover.scheduler.review;

import dev.drover.model.NodeKind;
import dev.drover.model.fact.Active;
import dev.drover.model.fact.Blocked;
import dev.drover.model.fact.CausesNoFencing;
import dev.drover.model.fact.ClassifiedResult;
import dev.drover.model.fact.ClassifiedResult.Outcome;
import dev.drover.model.fact.CloneOptions;
import dev.drover.model.fact.ExpiredFailure;
import dev.drover.model.fact.Failed;
import dev.drover.model.fact.FailureResponse;
import dev.drover.model.fact.FailuresMaskedByNodeFailure;
import dev.drover.model.fact.ForeignCopy;
import dev.drover.model.fact.HistorySummary;
import dev.drover.model.fact.InMaintenance;
import dev.drover.model.fact.Node;
import dev.drover.model.fact.NodeMembership;
import dev.drover.model.fact.NodeReturnAwaited;
import dev.drover.model.fact.OnFail;
import dev.drover.model.fact.Online;
import dev.drover.model.fact.PlacementStrategy;
import dev.drover.model.fact.RecordedResult;
import dev.drover.model.fact.Resource;
import dev.drover.model.fact.RoleAfterOutcome;
import dev.drover.model.fact.RoleAfterResult;
import dev.drover.model.fact.RunsOn;
import dev.drover.model.fact.ShutdownRequested;
import dev.drover.model.fact.Standby;
import dev.drover.model.fact.Suspected;
import dev.drover.model.fact.TrustedHistory;
import dev.drover.model.fact.Unclean;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.Task;
import dev.drover.rules.RuleSession;
import dev.drover.scheduler.facts.NodeTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Finds the facts that the scheduler expects the rules of a decision to conclude, but lacks. */
public final class RuleGapFinder {
  private static final Comparator<RuleGap> IN_FIXED_ORDER =
      Comparator.comparing(RuleGap::fact)
          .thenComparing(RuleGap::subject)
          .thenComparing(gap -> gap.nodes().toString());

  private final RuleSession session;
  private final NodeTable nodes;
  private final List<RuleGap> gaps = new ArrayList<>();

  private RuleGapFinder(RuleSession session, NodeTable nodes) {
    this.session = session;
    this.nodes = nodes;
  }

  /**
   * Returns each failure without a response, and one example for every other missing fact.
   *
   * @param fallbacks the responses of {@link FailureFallback}
   */
  public static List<RuleGap> find(
      RuleSession session, NodeTable nodes, List<FailureResponse> fallbacks) {
    RuleGapFinder finder = new RuleGapFinder(session, nodes);
    fallbacks.forEach(finder::addFallback);
    finder.checkResults();
    finder.checkHistories();
    finder.checkNodes();
    finder.checkSettings();
    Set<String> reported = new HashSet<>();
    return finder.gaps.stream()
        .distinct()
        .sorted(IN_FIXED_ORDER)
        .filter(gap ->
            reported.add(gap.fact()) || gap.fact().equals(FailureResponse.class.getSimpleName()))
        .toList();
  }

  private void addFallback(FailureResponse response) {
    RecordedResult result = response.result();
    String fallback =
        switch (response.onFail()) {
          case IGNORE -> "ignoring the failure, as `on-fail` says";
          case BLOCK -> "blocking the resource";
          case STOP -> "stopping the resource, as `on-fail` says";
          default -> "a restart";
        };
    add(
        FailureResponse.class,
        result.node(),
        "the failed %s of %s".formatted(result.operation(), result.resource()),
        "Drover falls back on " + fallback);
  }

  private void checkResults() {
    Set<RecordedResult> classified =
        session.values(ClassifiedResult.class, ClassifiedResult::result);
    Set<RecordedResult> expired = session.values(ExpiredFailure.class, ExpiredFailure::result);
    boolean knowsStopped = !session.facts(RoleAfterOutcome.class).isEmpty();
    for (RecordedResult result : session.facts(RecordedResult.class)) {
      if (isStoppedAsExpected(result)) {
        if (!knowsStopped) {
          add(RoleAfterOutcome.class, result, "the resource does not count as stopped");
        }
      } else if (hasEnded(result) && !classified.contains(result) && !expired.contains(result)) {
        add(ClassifiedResult.class, result, "it counts neither as a success nor as a failure");
      }
    }
    Set<RecordedResult> settled = session.values(RoleAfterResult.class, RoleAfterResult::result);
    session.facts(FailureResponse.class).stream()
        .filter(response -> response.onFail() == OnFail.IGNORE)
        .forEach(response -> settled.add(response.result()));
    for (ClassifiedResult each : session.facts(ClassifiedResult.class)) {
      if (each.outcome() != Outcome.PENDING
          && !Task.MIGRATE_TO.matches(each.result().operation())
          && !isStoppedAsExpected(each.result())
          && !settled.contains(each.result())) {
        add(RoleAfterResult.class, each.result(), "the resource keeps its earlier role");
      }
    }
  }

  private static boolean hasEnded(RecordedResult result) {
    return result.changesState()
        && result.status() >= OperationResult.DONE
        && result.status() != OperationResult.CANCELLED;
  }

  private static boolean isStoppedAsExpected(RecordedResult result) {
    return result.hasExitCode()
        && result.endedAsExpected()
        && result.rc() == OcfExitCode.NOT_RUNNING;
  }

  private void checkHistories() {
    Set<List<String>> active = places(Active.class, Active::resource, Active::node);
    Set<List<String>> foreign = places(ForeignCopy.class, ForeignCopy::resource, ForeignCopy::node);
    Set<List<String>> failed = places(Failed.class, Failed::resource, Failed::node);
    for (HistorySummary history : session.facts(HistorySummary.class)) {
      List<String> place = List.of(history.resource(), history.node());
      boolean runs = history.isActive() && !foreign.contains(place);
      if (runs && !active.contains(place)) {
        add(Active.class, history.node(), history.resource(), "it counts as stopped while it runs");
      }
      if (history.failureResponse() != OnFail.IGNORE && !isMasked(history)) {
        if (runs && !failed.contains(place)) {
          add(Failed.class, history, "it counts as running after its failure");
        }
        checkResponse(history);
      }
    }
    Set<String> located = session.values(RunsOn.class, RunsOn::resource);
    session.facts(Active.class).stream()
        .filter(each -> !located.contains(each.resource()))
        .forEach(each -> add(RunsOn.class, each.node(), each.resource(), "it has no current node"));
  }

  private boolean isMasked(HistorySummary history) {
    return session.facts(FailuresMaskedByNodeFailure.class).stream()
        .filter(mask -> mask.node().equals(history.node()))
        .anyMatch(mask -> mask.afterPosition() < history.historyPosition());
  }

  private void checkResponse(HistorySummary history) {
    if (history.failureResponse() == OnFail.BLOCK
        && !session.values(Blocked.class, Blocked::resource).contains(history.resource())) {
      add(Blocked.class, history, "it is not blocked after its failure");
    }
    if (history.callsFor(OnFail.STANDBY)
        && !session.values(Standby.class, Standby::node).contains(history.node())) {
      add(Standby.class, history, "the node stays in use");
    }
    if (history.failureResponse() == OnFail.FENCE
        && session.facts(Node.class).stream()
            .anyMatch(node -> node.id().equals(history.node()) && node.kind() != NodeKind.GUEST)
        && !session.values(Unclean.class, Unclean::node).contains(history.node())) {
      add(Unclean.class, history, "the node is not fenced");
    }
  }

  private void checkNodes() {
    Set<String> online = session.values(Online.class, Online::node);
    Set<String> trusted = session.values(TrustedHistory.class, TrustedHistory::node);
    online.stream()
        .filter(node -> !trusted.contains(node))
        .forEach(
            node -> add(TrustedHistory.class, node, "this node", "nothing runs or fails there"));

    Set<String> accounted = session.values(Unclean.class, Unclean::node);
    session.values(Suspected.class, Suspected::node).stream()
        .filter(node -> !accounted.contains(node))
        .forEach(node -> add(Unclean.class, node, "this suspect node", "it is not fenced"));
    accounted.addAll(session.values(ShutdownRequested.class, ShutdownRequested::node));
    accounted.addAll(session.values(InMaintenance.class, InMaintenance::node));
    accounted.addAll(session.values(NodeReturnAwaited.class, NodeReturnAwaited::node));
    Set<String> harmless = session.values(CausesNoFencing.class, CausesNoFencing::resource);
    Set<String> busy = new HashSet<>();
    session.facts(Active.class).stream()
        .filter(each -> !harmless.contains(each.resource()))
        .forEach(each -> busy.add(each.node()));
    for (NodeMembership member : session.facts(NodeMembership.class)) {
      if (accounted.contains(member.node())) {
        continue;
      }
      boolean answers = member.isMember() && member.isOnline();
      if (!answers && !member.isExpectedDown() && busy.contains(member.node())) {
        add(Unclean.class, member.node(), "this lost node", "its services still count as running");
      }
      if (answers && member.join().equals("member") && !online.contains(member.node())) {
        add(Online.class, member.node(), "this node", "it runs nothing although it has joined");
      }
    }
  }

  private void checkSettings() {
    List<String> all = nodes.entries().stream().map(NodeTable.NodeEntry::name).sorted().toList();
    if (all.isEmpty()) {
      return;
    }
    if (session.facts(PlacementStrategy.class).isEmpty()) {
      add(PlacementStrategy.class, all, "the cluster", "capacities and load do not count");
    }
    Set<String> described = session.values(CloneOptions.class, CloneOptions::resource);
    session.facts(Resource.class).stream()
        .filter(each -> each.isClone() && !described.contains(each.id()))
        .forEach(clone -> add(CloneOptions.class, all, clone.id(), "its options do not count"));
  }

  private <T> Set<List<String>> places(
      Class<T> type, Function<T, String> resource, Function<T, String> node) {
    return session.values(type, fact -> List.of(resource.apply(fact), node.apply(fact)));
  }

  private void add(Class<?> fact, RecordedResult result, String consequence) {
    String subject =
        "the %s of %s with exit code %d"
            .formatted(result.operation(), result.resource(), result.rc());
    add(fact, result.node(), subject, consequence);
  }

  private void add(Class<?> fact, HistorySummary history, String consequence) {
    add(fact, history.node(), "the failure of " + history.resource(), consequence);
  }

  private void add(Class<?> fact, String nodeId, String subject, String consequence) {
    add(fact, List.of(nodes.nameOf(nodeId)), subject, consequence);
  }

  private void add(Class<?> fact, List<String> nodeNames, String subject, String consequence) {
    gaps.add(new RuleGap(fact.getSimpleName(), nodeNames, subject, consequence));
  }
}
