package dev.drover.explanation;

import dev.drover.explanation.StoppedResourceExplainer.StopReason;
import dev.drover.explanation.reason.Reason;
import dev.drover.explanation.reason.Reason.About;
import dev.drover.explanation.reason.Reason.Condition;
import dev.drover.explanation.reason.Reason.FatalFailure;
import dev.drover.explanation.reason.Reason.Joint;
import dev.drover.explanation.reason.Reason.Link;
import dev.drover.explanation.reason.Reason.Noted;
import dev.drover.explanation.reason.Reason.OtherAction;
import dev.drover.explanation.reason.Reason.Pair;
import dev.drover.explanation.reason.Reason.Progress;
import dev.drover.explanation.reason.Reason.Relation;
import dev.drover.explanation.reason.Reason.TooFewInstances;
import dev.drover.explanation.reason.Reason.Topic;
import dev.drover.model.Role;
import dev.drover.model.fact.Cause;
import dev.drover.model.fact.CloneOptions;
import dev.drover.model.fact.DependsOn;
import dev.drover.model.fact.Frozen;
import dev.drover.model.fact.Lacks;
import dev.drover.model.fact.Obstructed;
import dev.drover.model.fact.OrderPair;
import dev.drover.model.fact.Pinned;
import dev.drover.model.fact.RoleBlocked;
import dev.drover.model.fact.StartNotAllowed;
import dev.drover.model.fact.Unavailable;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.plan.StateReference;
import dev.drover.model.plan.StateReference.Kind;
import dev.drover.model.status.IneligibilityAttribute;
import dev.drover.model.status.InstanceName;
import dev.drover.model.status.Refusal;
import dev.drover.model.task.Task;
import dev.drover.rules.Conclusion;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds out why a resource that has a node does not start, stop or get promoted there. It follows
 * the causes that the rules about order have concluded.
 */
final class BlockedActionExplainer {
  private final ExplanationContext context;

  BlockedActionExplainer(ExplanationContext context) {
    this.context = context;
  }

  /**
   * Returns what the start of a primitive waits for, or what prevents it.
   *
   * @param explained the resources whose reasons are being looked for, to detect a cycle
   */
  StopReason explainStart(ResourceAssessment primitive, Set<String> explained) {
    Optional<Action> start = context.findStart(primitive.id());
    if (start.isEmpty()) {
      return explain(primitive, Role.STARTED, explained);
    }
    Optional<Reason> deadlock = context.deadlocks.find(start.get());
    if (deadlock.isPresent()) {
      return StopReason.stopped(deadlock.get());
    }
    Optional<Reason> fencing = context.fencing.findAwaited(start.get());
    return start.get().isProbe()
        ? findBlocker(primitive, Role.STARTED, explained)
            .filter(blocker -> !blocker.isStarting())
            .orElseGet(() -> StopReason.starting(fencing.orElse(Condition.PROBED_FIRST)))
        : StopReason.starting(fencing.orElseGet(() -> explainWaiting(start.get())));
  }

  /** Returns what comes directly before a start or probe that the transition contains. */
  Reason explainWaiting(Action start) {
    List<Action> before = findActionsBefore(start);
    for (Action action : before) {
      if (action.kind() == Action.ExecutorKind.FENCE
          && context.findAwaitedFencing(start).isEmpty()) {
        String node = String.valueOf(action.node());
        return context.fencing.findFailedUnfencing(node).orElse(Topic.UNFENCED_FIRST.of(node));
      }
    }
    Optional<Refusal> refusal = context.findRefusal(start);
    if (refusal.isPresent()) {
      String node = String.valueOf(start.node());
      String mark = IneligibilityAttribute.of(baseNameOf(start));
      if (start.task() == Task.PROMOTE
          && context
              .nodeNamed(node)
              .map(context::attributesOf)
              .orElse(Map.of())
              .containsKey(mark)) {
        return Relation.NOT_ELIGIBLE.of(node, mark);
      }
      return refusal.get().awaitsHandover()
          ? Topic.HANDOVER_REFUSED.of(String.valueOf(start.node()))
          : new About(Topic.REFUSED_BY_GATE, refusal.get().holders());
    }
    for (Action first : before) {
      if (first.resource() != null && !baseNameOf(first).equals(baseNameOf(start))) {
        boolean isPending =
            context.resource(first.resource()).map(ResourceAssessment::pending).isPresent();
        return toAction(first, isPending ? Progress.PENDING : Progress.PLANNED);
      }
    }
    return Topic.STARTS_ON.of(
        context.placedNode(String.valueOf(start.resource())).orElse(String.valueOf(start.node())));
  }

  private static String baseNameOf(Action action) {
    return InstanceName.primitiveOf(String.valueOf(action.resource()));
  }

  /** Returns the actions that an action waits for, through actions without effect. */
  private List<Action> findActionsBefore(Action start) {
    List<Action> found = new ArrayList<>();
    Set<Integer> visited = new HashSet<>(Set.of(start.id()));
    Deque<Action> toVisit = new ArrayDeque<>(List.of(start));
    while (!toVisit.isEmpty()) {
      for (Action before : context.actionsBefore(toVisit.remove())) {
        if (visited.add(before.id())) {
          (before.isWithoutEffect() ? toVisit : found).add(before);
        }
      }
    }
    return found;
  }

  /** Returns why a primitive cannot take a role in this transition. */
  StopReason explain(ResourceAssessment primitive, Role role, Set<String> explained) {
    return findBlocker(primitive, role, explained)
        .orElseGet(() -> StopReason.stopped(explainDirectly(primitive, role)));
  }

  /**
   * Returns what keeps a primitive from a role. A lasting obstacle matters more than a handover.
   */
  Optional<StopReason> findBlocker(ResourceAssessment primitive, Role role, Set<String> explained) {
    Optional<StopReason> handover =
        context
            .handovers
            .findWait(primitive, role)
            .map(wait -> new StopReason(wait.reason(), !wait.isOverdue(), false));
    if (handover.isEmpty()) {
      return findOtherBlocker(primitive, role, explained);
    }
    return findOtherBlocker(primitive, role, explained)
        .filter(
            other -> !other.isStarting() && other.reason().find(Reason.AwaitsBlock.class).isEmpty())
        .or(() -> handover);
  }

  /** Returns the rule or other resource that keeps a primitive from a role. */
  private Optional<StopReason> findOtherBlocker(
      ResourceAssessment primitive, Role role, Set<String> explained) {
    ConclusionIndex facts = context.conclusions;
    String id = primitive.id();
    return Stream.of(
            context.applyingTo(id, StartNotAllowed.class, StartNotAllowed::resource),
            facts
                .about(id, RoleBlocked.class, RoleBlocked::resource)
                .filter(fact ->
                    context.facts.isTimed(fact)
                        || facts.conclusionsOf(fact).stream().anyMatch(context::isFromPolicy)),
            context.applyingTo(id, Frozen.class, Frozen::resource))
        .<Object>flatMap(each -> each)
        .filter(fact -> !context.handovers.isCausedByHandover(fact))
        .min(Comparator.comparing(context.facts::isTimed))
        .map(
            fact -> new StopReason(context.facts.explain(fact), context.facts.isTimed(fact), false))
        .or(() ->
            blocks(primitive, role).stream()
                .flatMap(block -> findProvider(block, explained).stream())
                .findFirst());
  }

  private List<RoleBlocked> blocks(ResourceAssessment primitive, Role role) {
    return context
        .factsAbout(primitive.id(), RoleBlocked.class, RoleBlocked::resource)
        .filter(block ->
            block.role() == role
                && block.cause().kind() != Cause.Kind.NOT_ALLOWED
                && !block.cause().subject().isEmpty())
        .sorted(
            Comparator.comparing((RoleBlocked block) -> block.cause().kind())
                .thenComparing(block -> block.cause().subject()))
        .toList();
  }

  /**
   * Explains the provider that a primitive lacks. A user's rule that makes it necessary is named.
   */
  private Optional<StopReason> findProvider(RoleBlocked block, Set<String> explained) {
    Cause cause = block.cause();
    if (cause.kind() == Cause.Kind.IMPOSSIBLE_TASK) {
      return Optional.empty();
    }
    List<Conclusion> derivation =
        context.conclusions.derivation(
            block, source -> source instanceof Lacks || source instanceof DependsOn);
    List<Reason> rules =
        derivation.stream()
            .map(Conclusion::rule)
            .filter(context.citations::isFromPolicy)
            .limit(1)
            .map(Topic.RULE::of)
            .toList();
    // Without the order after a promotion, the resource could start beside a replica.
    List<StateReference> orders =
        derivation.stream()
            .flatMap(step -> step.sources().stream())
            .filter(OrderPair.class::isInstance)
            .map(OrderPair.class::cast)
            .filter(order -> !Task.PROMOTE.matches(order.firstAction()))
            .map(order ->
                new StateReference(
                    Kind.CONSTRAINT,
                    Objects.requireNonNullElse(order.first(), block.resource()),
                    order.id()))
            .limit(1)
            .toList();
    List<ResourceAssessment> parts = context.primitivesNamed(cause.subject());
    Link link =
        cause.kind() == Cause.Kind.PRIMARY_BLOCKED ? Link.PRIMARY_STOPPED : Link.STARTS_FIRST;
    Optional<StopReason> stopped =
        parts.stream()
            .filter(this::isUnavailable)
            .min(Comparator.comparing(ResourceAssessment::removed))
            .filter(part ->
                part.id().equals(part.baseName()) || parts.stream().allMatch(this::isUnavailable))
            .map(part -> context.stopped.explainDependency(link, part, orders, explained));
    return stopped
        .or(() -> findMissingInstancesOrPromotion(cause, explained))
        .map(found ->
            rules.isEmpty()
                ? found
                : new StopReason(
                    new Noted(found.reason(), rules), found.isStarting(), found.isDependent()));
  }

  private Optional<StopReason> findMissingInstancesOrPromotion(Cause cause, Set<String> explained) {
    if (Task.START.matches(cause.task())) {
      return context.resource(cause.subject()).flatMap(this::findTooFewInstances);
    }
    if (cause.kind() == Cause.Kind.NO_PEER) {
      return Optional.empty();
    }
    return context.promotions.findMissingPromotion(cause.subject(), explained);
  }

  private boolean isUnavailable(ResourceAssessment primitive) {
    return context
        .factsAbout(primitive.id(), Unavailable.class, Unavailable::resource)
        .anyMatch(fact -> fact.role() == Role.STARTED);
  }

  private Optional<StopReason> findTooFewInstances(ResourceAssessment clone) {
    long running =
        clone.members().stream()
            .filter(instance -> instance.primitives().allMatch(context::isRunningSoon))
            .count();
    int minimum = context.optionsOf(clone).map(CloneOptions::cloneMin).orElse(0);
    List<Reason> causes =
        clone
            .primitives()
            .filter(part -> !part.removed() && context.placedNode(part.id()).isEmpty())
            .limit(1)
            .flatMap(part -> context.stopped.explainNodes(part, true).stream())
            .toList();
    return running >= minimum
        ? Optional.empty()
        : Optional.of(
            StopReason.stopped(
                new TooFewInstances(clone.id(), minimum, running, causes)
                    .referringTo(
                        List.of(
                            new StateReference(Kind.RESOURCE_OPTION, clone.id(), "clone-min")))));
  }

  /** Returns the immediate cause for which a primitive cannot take a role. */
  Reason explainDirectly(ResourceAssessment primitive, Role role) {
    return findUnfencedNode()
        .or(() ->
            blocks(primitive, role).stream()
                .findFirst()
                .map(block -> explain(block.cause(), primitive)))
        .orElse(Condition.IMPOSSIBLE_ACTION);
  }

  /** Returns why an active primitive cannot be stopped. */
  Reason explainStop(ResourceAssessment primitive) {
    return context
        .placements
        .findStay(primitive)
        .or(() -> findPinned(primitive.id(), primitive))
        .or(this::findUnfencedNode)
        .or(() ->
            context
                .factsAbout(primitive.id(), Pinned.class, Pinned::resource)
                .map(Pinned::cause)
                .filter(cause -> !cause.subject().isEmpty())
                .min(Comparator.comparing(Cause::subject))
                .map(cause ->
                    withMutualWait(
                        toAction(cause, Progress.IMPOSSIBLE), cause.subject(), primitive.id())))
        .orElse(Condition.IMPOSSIBLE_ACTION);
  }

  /** Follows the resources that pin one another to the one that may not be stopped itself. */
  private Optional<Reason> findPinned(String id, ResourceAssessment subject) {
    return context
        .factsAbout(id, Pinned.class, Pinned::resource)
        .flatMap(
            pinned -> context.conclusions.derivation(pinned, Pinned.class::isInstance).stream())
        .flatMap(step -> context.resource(((Pinned) step.fact()).resource()).stream())
        .filter(held -> !held.baseName().equals(subject.baseName()))
        .flatMap(
            held -> context.placements.findStay(held).map(stay -> stopsFirst(held, stay)).stream())
        .findFirst();
  }

  private Reason stopsFirst(ResourceAssessment held, Reason stay) {
    var failure = context.active.findFailure(held).filter(found -> held.blocked());
    return Link.STOPS_FIRST.to(
        held.id(),
        failure.isPresent()
            ? context.responses.addTo(new FatalFailure(failure.get(), stay), held)
            : stay);
  }

  /** Returns a node that has to be fenced and is not, which holds up most actions. */
  private Optional<Reason> findUnfencedNode() {
    return context.decision.assessment().nodes().stream()
        .filter(node -> node.uncleanReason() != null && !context.isFenced(node))
        .findFirst()
        .flatMap(context.obstacles::findForAll);
  }

  private Reason explain(Cause cause, ResourceAssessment subject) {
    Optional<Reason> joining =
        context.decision.assessment().nodes().stream()
            .filter(node -> node.pending() && Task.MONITOR.matches(cause.task()))
            .findFirst()
            .flatMap(context.obstacles::findForAll);
    if (joining.isPresent()) {
      return new Pair(toAction(cause, Progress.IMPOSSIBLE), Joint.EXPLAINED_BY, joining.get());
    }
    return switch (cause.kind()) {
      case NO_PEER -> Topic.NO_PEER.of(cause.subject());
      case PRIMARY_BLOCKED -> Topic.PRIMARY_BLOCKED.of(cause.subject());
      default ->
          findPinned(cause.subject(), subject)
              .filter(pinned -> cause.kind() == Cause.Kind.IMPOSSIBLE_TASK)
              .orElseGet(() ->
                  withMutualWait(
                      toAction(cause, Progress.IMPOSSIBLE), subject.id(), cause.subject()));
    };
  }

  /**
   * Names the cause if a start waits for the capacity that a stop frees, and that stop for the
   * start.
   */
  private Reason withMutualWait(Reason impossible, String starting, String stopping) {
    boolean isMutual =
        context
                .factsAbout(starting, Obstructed.class, Obstructed::resource)
                .anyMatch(fact -> fact.first().equals(stopping))
            && context
                .factsAbout(stopping, Pinned.class, Pinned::resource)
                .anyMatch(fact -> fact.cause().subject().equals(starting))
            && context.resource(starting).stream()
                .flatMap(context::capacitiesUsedBy)
                .findAny()
                .isPresent();
    return isMutual ? Relation.NEEDS_ROOM_FIRST.of(starting, stopping) : impossible;
  }

  /** Returns the action that a cause names. For a group or clone, it is that of a primitive. */
  Reason toAction(Cause cause, Progress progress) {
    Set<String> ids =
        context.primitivesNamed(cause.subject()).stream()
            .map(ResourceAssessment::id)
            .collect(Collectors.toSet());
    return context.decision.transition().actions().stream()
        .filter(action ->
            action.task().text().equals(cause.task())
                && ids.contains(action.resource())
                && (progress == Progress.IMPOSSIBLE ? !action.runnable() : action.isExecuted()))
        .findFirst()
        .map(action -> toAction(action, progress))
        .orElse(new OtherAction(progress, cause.task(), cause.subject(), null));
  }

  private static Reason toAction(Action action, Progress progress) {
    return new OtherAction(
        progress,
        (action.isProbe() ? Task.PROBE : action.task()).text(),
        String.valueOf(action.resource()),
        action.node());
  }
}
