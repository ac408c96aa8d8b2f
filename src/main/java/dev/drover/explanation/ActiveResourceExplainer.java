package dev.drover.explanation;

import dev.drover.explanation.reason.Answer;
import dev.drover.explanation.reason.Answer.State;
import dev.drover.explanation.reason.Reason;
import dev.drover.explanation.reason.Reason.About;
import dev.drover.explanation.reason.Reason.AfterEvent;
import dev.drover.explanation.reason.Reason.Cited;
import dev.drover.explanation.reason.Reason.Condition;
import dev.drover.explanation.reason.Reason.Each;
import dev.drover.explanation.reason.Reason.Effect;
import dev.drover.explanation.reason.Reason.Failure;
import dev.drover.explanation.reason.Reason.Joint;
import dev.drover.explanation.reason.Reason.Link;
import dev.drover.explanation.reason.Reason.Noted;
import dev.drover.explanation.reason.Reason.OtherAction;
import dev.drover.explanation.reason.Reason.Pair;
import dev.drover.explanation.reason.Reason.Progress;
import dev.drover.explanation.reason.Reason.Topic;
import dev.drover.explanation.reason.Reason.Via;
import dev.drover.model.Role;
import dev.drover.model.fact.Cause;
import dev.drover.model.fact.Interrupted;
import dev.drover.model.fact.MustStop;
import dev.drover.model.fact.OnFail;
import dev.drover.model.fact.RecoverForGuestNode;
import dev.drover.model.fact.RedoOperation;
import dev.drover.model.fact.RestartDue;
import dev.drover.model.fact.RestartsWith;
import dev.drover.model.fact.RoleDue;
import dev.drover.model.fact.RunsInside;
import dev.drover.model.fact.StopForAgentChange;
import dev.drover.model.fact.TakesRole;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.problem.Remedy;
import dev.drover.model.task.Task;
import dev.drover.rules.Conclusion;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Explains why an active primitive stays, moves, restarts or stops, and what that waits for. */
final class ActiveResourceExplainer {
  private final ExplanationContext context;

  ActiveResourceExplainer(ExplanationContext context) {
    this.context = context;
  }

  /** Returns whether a primitive keeps running where it is, without a failure. */
  boolean isSettled(ResourceAssessment primitive) {
    return context.isActive(primitive)
        && !primitive.failed()
        && context
            .placedNode(primitive.id())
            .map(List::of)
            .equals(Optional.of(primitive.activeOn()))
        && findStop(primitive).isEmpty();
  }

  private Optional<Action> findStop(ResourceAssessment primitive) {
    return context
        .findAction(primitive.id(), Task.STOP)
        .or(() -> context.findAction(primitive.id(), Task.MIGRATE_TO));
  }

  /** Explains a primitive that is active on an online node. */
  Answer explain(ResourceAssessment primitive) {
    String id = primitive.id();
    List<String> current = primitive.activeOn();
    Optional<String> next = context.placedNode(id);
    Optional<Action> stop = findStop(primitive);
    Optional<Action> start =
        context.findAction(id, Task.START).or(() -> context.findAction(id, Task.MIGRATE_FROM));
    boolean staysThere = next.filter(current::contains).isPresent();
    if (staysThere && stop.isEmpty()) {
      return primitive.failed()
          ? Answer.of(id, State.HAS_FAILED, current, explainUnrecovered(primitive))
          : Answer.of(
              id,
              State.RUNS,
              current,
              context.placements.explainWithPast(primitive, next.orElseThrow()));
    }
    if (next.isPresent() && stop.isPresent() && awaitsHandover(primitive)) {
      // The handover delays the start, but is not the reason for the stop.
      return explainRestartOrMove(primitive, next.get());
    }
    if (next.isEmpty() || start.isEmpty()) {
      return stop.filter(action -> context.deadlocks.find(action).isEmpty()).isPresent()
          ? explainStop(primitive, stop.get())
          : explainImpossibleStop(primitive, next);
    }
    List<String> target = List.of(next.get());
    Optional<Reason> deadlock = context.deadlocks.find(start.get());
    if (deadlock.isPresent()) {
      State state = staysThere ? State.CANNOT_RESTART : State.CANNOT_MOVE;
      return new Answer(id, state, List.of(current, target), deadlock.get(), false);
    }
    NodeAssessment fenced = context.findAwaitedFencing(start.get()).orElse(null);
    if (fenced != null) {
      State state = staysThere ? State.AWAITS_FENCING_TO_RESTART : State.AWAITS_FENCING_TO_MOVE;
      Reason reason = context.fencing.explain(fenced, false);
      return new Answer(id, state, List.of(List.of(fenced.name()), target), reason, false);
    }
    return explainRestartOrMove(primitive, next.get());
  }

  private boolean awaitsHandover(ResourceAssessment primitive) {
    return !context.decision.executionPolicy().timedWaits().handovers().isEmpty()
        && context
            .blocked
            .findBlocker(primitive, Role.STARTED, new HashSet<>())
            .flatMap(blocker -> blocker.reason().find(Reason.AwaitsBlock.class))
            .isPresent();
  }

  private Answer explainRestartOrMove(ResourceAssessment primitive, String next) {
    List<List<String>> nodes = List.of(primitive.activeOn(), List.of(next));
    return primitive.activeOn().contains(next)
        ? new Answer(
            primitive.id(), State.RESTARTS, nodes, explainRestart(primitive, Role.STARTED), false)
        : new Answer(
            primitive.id(), State.MOVES, nodes, context.placements.explain(primitive, next), false);
  }

  private Answer explainStop(ResourceAssessment primitive, Action stop) {
    List<String> fenced =
        context.findAwaitedFencing(stop).map(NodeAssessment::name).stream().toList();
    return new Answer(
        primitive.id(),
        fenced.isEmpty() ? State.STOPS : State.STOPS_AFTER_FENCING,
        List.of(primitive.activeOn(), fenced),
        context.stopped.explain(primitive).reason(),
        true);
  }

  private Answer explainImpossibleStop(ResourceAssessment primitive, Optional<String> next) {
    Reason blocked =
        findStop(primitive)
            .flatMap(context.deadlocks::find)
            .orElseGet(() -> context.blocked.explainStop(primitive));
    List<String> current = primitive.activeOn();
    if (next.isPresent()) {
      return new Answer(
          primitive.id(), State.CANNOT_MOVE, List.of(current, List.of(next.get())), blocked, false);
    }
    Reason wish = withoutHolds(context.stopped.explain(primitive).reason());
    return new Answer(
        primitive.id(),
        State.HAS_TO_STOP,
        List.of(current),
        new Pair(wish, Joint.BUT, blocked),
        true);
  }

  /** Leaves out the nodes that a held resource rules out, because its hold is named anyway. */
  private static Reason withoutHolds(Reason reason) {
    if (!(reason instanceof Each nodes)) {
      return reason;
    }
    Map<String, Reason> others = new LinkedHashMap<>(nodes.byName());
    others.values().removeIf(each -> each instanceof Via via && via.link() == Link.PRIMARY_HELD);
    return others.isEmpty() ? reason : new Each(others, nodes.left());
  }

  /** Returns the failure of a primitive, and why the cluster does not restart it. */
  private Reason explainUnrecovered(ResourceAssessment primitive) {
    Optional<Failure> failure = findFailure(primitive);
    Reason response =
        context
            .placements
            .findStay(primitive)
            .orElseGet(() ->
                context.findAction(primitive.id(), Task.DEMOTE).isPresent()
                    ? Condition.DEMOTED
                    : context.blocked.explainStop(primitive));
    boolean hasStopFailed = failure.filter(found -> Task.STOP.matches(found.task())).isPresent();
    if (primitive.blocked() && context.fencing.isDisabled() && hasStopFailed) {
      response =
          Condition.BLOCKED_WITHOUT_FENCING.citing(
              response.find(Cited.class).map(Cited::facts).orElse(List.of()));
    }
    Reason reason = failure.isPresent() ? new Pair(failure.get(), Joint.AND, response) : response;
    return primitive.blocked()
        ? reason.advising(
            Remedy.forBlocked(primitive.baseName(), primitive.activeOn(), hasStopFailed))
        : reason;
  }

  /** Returns the last failure of a failed primitive on a node on which it is active. */
  Optional<Failure> findFailure(ResourceAssessment primitive) {
    return primitive.activeOn().stream()
        .filter(name -> primitive.failed())
        .flatMap(name -> context.nodeNamed(name).stream())
        .flatMap(node -> context.facts.findFailure(primitive.id(), node.id()).stream())
        .findFirst();
  }

  /** Returns why a primitive gives up a role and takes it again on the same node. */
  Reason explainRestart(ResourceAssessment primitive, Role role) {
    if (primitive.activeOn().size() > 1) {
      return new About(Topic.MULTIPLY_ACTIVE, primitive.activeOn());
    }
    Optional<Failure> failure = findFailure(primitive);
    if (failure.isPresent()) {
      return failure.get();
    }
    return context
        .factsAbout(primitive.id(), Interrupted.class, Interrupted::resource)
        .filter(fact -> fact.role() == role || fact.role() == Role.STARTED)
        .min(
            Comparator.comparing((Interrupted fact) -> fact.cause().kind())
                .thenComparing(fact -> fact.cause().subject()))
        .map(fact -> addTrigger(explainInterruption(fact), fact).citing(List.of(fact)))
        .orElse(Condition.STOP_REQUIRED);
  }

  private Reason explainInterruption(Interrupted fact) {
    Cause cause = fact.cause();
    List<Conclusion> derivation =
        context.conclusions.derivation(
            fact,
            source ->
                source instanceof MustStop
                    || source instanceof RestartDue
                    || source instanceof RestartsWith
                    || source instanceof RedoOperation);
    Reason reason =
        switch (cause.kind()) {
          case CHANGED_DEFINITION -> Condition.PARAMETERS_CHANGED;
          case MIGRATION_CYCLE -> Condition.MIGRATION_CYCLE;
          case UNFENCING -> Topic.UNFENCED.of(context.nodeName(cause.subject()));
          case PROVIDER_STARTS -> context.blocked.toAction(cause, Progress.RESTARTING);
          default ->
              explainOwnStop(fact.resource())
                  .orElse(
                      new Noted(
                          Condition.STOP_REQUIRED, List.of(Topic.QUOTED.of(cause.subject()))));
        };
    Predicate<Conclusion> isNamed =
        step ->
            context.citations.isFromPolicy(step.rule())
                || (step.fact() instanceof MustStop && reason instanceof Noted);
    return byOwnRule(derivation.stream().filter(isNamed), reason);
  }

  /** Attributes a restart to the user's own rule behind one of these steps, if there is one. */
  private Reason byOwnRule(Stream<Conclusion> steps, Reason reason) {
    return steps
        .flatMap(
            step -> context.facts.findOwnRule(step.fact(), Effect.RESTARTS, "", reason).stream())
        .findFirst()
        .orElse(reason);
  }

  /** Follows the providers that restart with each other, and adds the rule and event behind it. */
  private Reason addTrigger(Reason direct, Interrupted restart) {
    Set<Class<?>> chain =
        Set.of(
            RestartDue.class,
            RestartsWith.class,
            TakesRole.class,
            RoleDue.class,
            Interrupted.class);
    List<Conclusion> steps =
        context.conclusions.derivation(restart, fact -> chain.contains(fact.getClass()));
    Reason reason =
        direct instanceof OtherAction
            ? byOwnRule(steps.stream().filter(context::isFromPolicy), direct)
            : direct;
    return steps.stream()
        .flatMap(step -> step.fact() instanceof RestartDue due ? Stream.of(due) : Stream.empty())
        .flatMap(due -> context.primitivesNamed(due.cause().subject()).stream())
        .flatMap(provider -> context.past.findTrigger(provider).stream())
        .findFirst()
        .<Reason>map(event -> new AfterEvent(reason, event))
        .orElse(reason);
  }

  private Optional<Reason> explainOwnStop(String id) {
    ConclusionIndex facts = context.conclusions;
    return Stream.of(
            facts
                .about(id, StopForAgentChange.class, StopForAgentChange::resource)
                .<Reason>map(fact -> Condition.AGENT_REPLACED),
            facts
                .about(id, RecoverForGuestNode.class, RecoverForGuestNode::resource)
                .map(this::explainGuestRecovery),
            facts
                .about(id, RunsInside.class, RunsInside::launcher)
                .flatMap(inside -> context.resource(inside.resource()).stream())
                .filter(ResourceAssessment::failed)
                .map(failed -> Topic.FAILURE_INSIDE.of(failed.id())))
        .flatMap(reasons -> reasons)
        .findFirst();
  }

  private Reason explainGuestRecovery(RecoverForGuestNode fact) {
    String guest = context.nodeName(fact.guest());
    Reason recovery = Topic.GUEST_RECOVERY.of(guest);
    return context
        .facts
        .findFailureOnNode(fact, OnFail.FENCE)
        .flatMap(reason -> reason.find(Failure.class))
        .map(Failure::resource)
        .<Reason>map(
            failed -> new Pair(Reason.Relation.FAILED_ON.of(failed, guest), Joint.AND, recovery))
        .orElse(recovery);
  }
}
