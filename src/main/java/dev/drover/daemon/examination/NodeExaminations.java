package dev.drover.daemon.examination;

import dev.drover.daemon.core.NodeContext;
import dev.drover.model.config.Configuration;
import dev.drover.model.plan.Examination;
import dev.drover.model.plan.JudgedExaminations;
import dev.drover.model.status.ExaminationFault;
import dev.drover.model.status.ExaminationState;
import dev.drover.model.status.ExaminationState.Verdict;
import dev.drover.model.status.ExaminationSubject;
import dev.drover.model.status.NameList;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.ResourceHistory;
import dev.drover.scheduler.AbsentProviders;
import dev.drover.scheduler.ExaminationPlanner.NodePlan;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The examinations of one node, for as long as its daemon runs and this member leads. */
final class NodeExaminations {
  /** Settings can depend on the time and on attributes. */
  private static final Duration PLAN_LIFETIME = Duration.ofMinutes(1);

  /**
   * What a node's examinations depend on.
   *
   * @param changing the primitives that an operation is probing or changing on any node
   * @param onlineNodes the nodes that are in the cluster and reachable
   */
  record Basis(
      Configuration configuration,
      List<ResourceHistory> history,
      NameList unmanaged,
      Set<String> changing,
      List<String> onlineNodes) {}

  private final NodeContext context;
  private final String node;
  private final String daemonStartId;
  private Map<ExaminationSubject, RecurringExamination> examinations = Map.of();
  private NodePlan plan = NodePlan.omitting("");
  private @Nullable Basis basis;
  private Instant planExpiry = Instant.MIN;

  /** The faults that were recorded earlier, and that no examination has taken over yet. */
  private List<ExaminationFault> inherited;

  NodeExaminations(NodeContext context, NodeState node) {
    this.context = context;
    this.node = node.name();
    this.daemonStartId = node.get(NodeFlag.DAEMON_START_ID, "");
    this.inherited = ExaminationFault.of(node);
  }

  String node() {
    return node;
  }

  boolean hasSameDaemonAs(NodeState present) {
    return daemonStartId.equals(present.get(NodeFlag.DAEMON_START_ID, ""));
  }

  boolean isBasedOn(Basis present) {
    return present.equals(basis);
  }

  boolean needsPlan(Basis present) {
    return !isBasedOn(present) || context.monotonicClock().instant().isAfter(planExpiry);
  }

  /** Follows a new plan. The examinations of a resource stay as they are while it changes. */
  void follow(NodePlan next, Basis present) {
    boolean isReconfigured = basis == null || basis.configuration != present.configuration;
    boolean hasNewResults = basis == null || !basis.history.equals(present.history);
    plan = next;
    basis = present;
    planExpiry = context.monotonicClock().instant().plus(PLAN_LIFETIME);
    Map<ExaminationSubject, RecurringExamination> updated = new LinkedHashMap<>();
    next.examinations().stream()
        .filter(each -> !isChanging(each.subject()))
        .forEach(each -> updated.put(each.subject(), keepOrCreate(each)));
    all()
        .filter(each -> isChanging(each.subject()))
        .forEach(each -> updated.put(each.subject(), each));
    inherited = inherited.stream().filter(fault -> isChanging(fault.subject())).toList();
    examinations = updated;
    // A cleanup often follows a repair.
    all()
        .filter(each -> each.subject().kind().concernsService())
        .filter(each -> isReconfigured || (hasNewResults && !each.faults().isEmpty()))
        .forEach(RecurringExamination::makeDue);
  }

  private RecurringExamination keepOrCreate(Examination examination) {
    ExaminationSubject subject = examination.subject();
    AbsentProviders providers =
        subject.kind().concernsService() ? plan.providers() : AbsentProviders.NONE;
    RecurringExamination former = examinations.get(subject);
    if (former != null && former.isSameAs(examination, providers)) {
      return former;
    }
    List<ExaminationFault> known =
        former == null
            ? inherited.stream().filter(fault -> fault.subject().equals(subject)).toList()
            : former.faults();
    return new RecurringExamination(context, examination, providers, known);
  }

  boolean isChanging(ExaminationSubject subject) {
    return basis != null && basis.changing.contains(subject.resource());
  }

  Stream<RecurringExamination> all() {
    return examinations.values().stream();
  }

  /** Returns the examinations whose resources no operation is changing. */
  Stream<RecurringExamination> runnable() {
    return all().filter(each -> !isChanging(each.subject()));
  }

  List<ExaminationFault> faults() {
    return Stream.concat(inherited.stream(), all().flatMap(each -> each.faults().stream()))
        .toList();
  }

  List<ExaminationState> states(JudgedExaminations judged) {
    List<ExaminationState> states = new ArrayList<>();
    all().flatMap(each -> each.states(node, judged)).forEach(states::add);
    plan.skipped()
        .forEach((subject, reason) ->
            states.add(new ExaminationState(node, subject, Verdict.ASSUMED, null, reason)));
    if (!plan.omission().isEmpty()) {
      states.add(new ExaminationState(node, null, Verdict.ASSUMED, null, plan.omission()));
    }
    return states;
  }
}
