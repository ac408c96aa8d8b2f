package dev.drover.scheduler.explanation;

import dev.drover.model.ResourceKind;
import dev.drover.model.fact.CloneOptions;
import dev.drover.model.fact.Frozen;
import dev.drover.model.fact.OrderPair;
import dev.drover.model.fact.RoleBlocked;
import dev.drover.model.fact.StartNotAllowed;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.plan.StateReference;
import dev.drover.model.plan.StateReference.Kind;
import dev.drover.model.task.Task;
import dev.drover.scheduler.explanation.StoppedResourceExplainer.StopReason;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds out why a resource that has a node does not start, stop or get promoted there. */
final class BlockedActionExplainer {
  private static final String MUST_START_FIRST = "%s, which must start first, does not run";

  private final ExplanationContext context;
  private final StoppedResourceExplainer stoppedResources;
  private final StartExplainer starts;

  BlockedActionExplainer(ExplanationContext context, StoppedResourceExplainer stoppedResources) {
    this.context = context;
    this.stoppedResources = stoppedResources;
    this.starts = new StartExplainer(context);
  }

  /**
   * Returns what the start of a primitive waits for, or what prevents it.
   *
   * @param explained the resources whose reasons are being looked for, to detect a cycle
   */
  StopReason explainStart(ResourceAssessment primitive, Set<String> explained) {
    Optional<Action> start = context.findStart(primitive.id());
    if (start.isEmpty()) {
      return explain(primitive, Task.START, explained);
    }
    Reason waiting = starts.explainWaiting(start.get());
    if (!start.get().isProbe()) {
      return StopReason.starting(waiting);
    }
    return findBlocker(primitive, Task.START, explained)
        .filter(blocker -> !blocker.isStarting())
        .orElseGet(
            () ->
                StopReason.starting(
                    starts.explainFencingBefore(start.get()).isPresent()
                        ? waiting
                        : waiting.reworded(
                            "it is probed first, and the next transition decides about its start")));
  }

  /** Returns why a start or promotion that the transition lacks cannot run. */
  StopReason explain(ResourceAssessment primitive, Task task, Set<String> explained) {
    return findBlocker(primitive, task, explained)
        .orElseGet(() -> StopReason.stopped(starts.explainBlocked(primitive, task)));
  }

  /** Returns the rule, order or other resource that prevents a start or promotion. */
  Optional<StopReason> findBlocker(ResourceAssessment primitive, Task task, Set<String> explained) {
    Set<String> names = context.namesInConstraints(primitive.id());
    return findRule(primitive)
        .or(
            () ->
                mandatoryOrders()
                    .filter(
                        order -> names.contains(order.next()) && task.matches(order.nextAction()))
                    .flatMap(order -> findMissingFirst(primitive, task, order, explained).stream())
                    .findFirst())
        .or(() -> findMissingStart(primitive, task, explained));
  }

  private Stream<OrderPair> mandatoryOrders() {
    return context.trace.orders().stream()
        .filter(order -> order.kind() == OrderPair.Kind.MANDATORY && order.isFirstStartOrPromote());
  }

  private Optional<StopReason> findRule(ResourceAssessment primitive) {
    ConclusionIndex facts = context.conclusions;
    return Stream.of(
            facts
                .factsAbout(primitive.id(), StartNotAllowed.class, StartNotAllowed::resource)
                .stream(),
            facts.factsAbout(primitive.id(), RoleBlocked.class, RoleBlocked::resource).stream()
                .filter(context.ownRules::isTimed),
            facts.factsAbout(primitive.id(), Frozen.class, Frozen::resource).stream())
        .<Object>flatMap(each -> each)
        .min(Comparator.comparing(context.ownRules::isTimed))
        .map(fact -> new StopReason(context.explain(fact), context.ownRules.isTimed(fact), false));
  }

  /** Returns the reason if the first action of an order does not happen. */
  private Optional<StopReason> findMissingFirst(
      ResourceAssessment primitive, Task task, OrderPair order, Set<String> explained) {
    String first = order.first();
    if (first == null) {
      return Optional.empty();
    }
    boolean isPromotion = Task.PROMOTE.matches(order.firstAction());
    List<ResourceAssessment> parts = context.primitivesNamed(first);
    boolean isCloneWithInstance =
        parts.stream().anyMatch(part -> !part.id().equals(part.baseName()))
            && parts.stream().anyMatch(context::isRunningSoon);
    if (isCloneWithInstance) {
      return (isPromotion
              ? stoppedResources.promotions().findMissingPromotion(first, explained)
              : context.resource(first).flatMap(this::findTooFewInstances))
          .map(found -> found.withFormerText(starts.explainBlocked(primitive, task)));
    }
    // Without the order after a promotion, the resource could start beside a replica.
    List<StateReference> references =
        isPromotion ? List.of() : List.of(new StateReference(Kind.CONSTRAINT, first, order.id()));
    return parts.stream()
        .filter(part -> !context.isRunningSoon(part) || isOnlyProbed(part))
        .findFirst()
        .map(
            stopped ->
                stoppedResources.explainDependency(
                    MUST_START_FIRST, stopped, references, explained));
  }

  private boolean isOnlyProbed(ResourceAssessment primitive) {
    return primitive.activeOn().isEmpty()
        && context.findStart(primitive.id()).filter(Action::isProbe).isPresent();
  }

  private Optional<StopReason> findTooFewInstances(ResourceAssessment clone) {
    long running =
        clone.members().stream()
            .filter(instance -> instance.primitives().allMatch(context::isRunningSoon))
            .count();
    int minimum = stoppedResources.findOptions(clone).map(CloneOptions::cloneMin).orElse(0);
    if (running >= minimum) {
      return Optional.empty();
    }
    return Optional.of(
        StopReason.stopped(
            new Reason(
                "%1$s must start first with at least %2$d instances, but has %3$d (clone-min=%2$d)"
                    .formatted(clone.id(), minimum, running),
                List.of(),
                List.of(new StateReference(Kind.RESOURCE_OPTION, clone.id(), "clone-min")),
                clone
                    .primitives()
                    .filter(part -> !part.removed() && context.placedNode(part.id()).isEmpty())
                    .limit(1)
                    .flatMap(part -> stoppedResources.explainNodes(part).stream())
                    .toList())));
  }

  /** Follows an order that no constraint states: in a group, or after the container of a node. */
  private Optional<StopReason> findMissingStart(
      ResourceAssessment primitive, Task task, Set<String> explained) {
    if (starts.findUnfencedNode().isPresent()) {
      return Optional.empty();
    }
    return context
        .placedNode(primitive.id())
        .flatMap(context.decision.assessment()::findNode)
        .map(NodeAssessment::container)
        .flatMap(context::resource)
        .filter(container -> !context.isRunningSoon(container))
        .or(
            () ->
                starts
                    .findCause(primitive, task)
                    .filter(cause -> Task.START.matches(cause.task()))
                    .flatMap(cause -> context.resource(cause.subject())))
        .filter(first -> first.kind() == ResourceKind.PRIMITIVE && !explained.contains(first.id()))
        .map(
            first ->
                stoppedResources
                    .explainDependency(MUST_START_FIRST, first, List.of(), explained)
                    .withFormerText(starts.explainBlocked(primitive, task)));
  }

  /** Returns why an active primitive cannot be stopped. */
  Reason explainStop(ResourceAssessment primitive) {
    PlacementExplainer placements = new PlacementExplainer(context);
    Set<String> names = context.namesInConstraints(primitive.id());
    Stream<ResourceAssessment> later =
        Stream.concat(
            context.laterGroupMembers(primitive),
            mandatoryOrders()
                .filter(order -> names.contains(order.first()) && order.next() != null)
                .flatMap(order -> context.primitivesNamed(String.valueOf(order.next())).stream()));
    return placements
        .findStay(primitive)
        .or(
            () ->
                later
                    .filter(each -> !each.activeOn().isEmpty())
                    .flatMap(
                        each ->
                            placements.findStay(each).stream()
                                .map(
                                    stay ->
                                        Reason.from(
                                            "%s must stop first: %s"
                                                .formatted(each.id(), stay.text()),
                                            stay)))
                    .findFirst())
        .orElseGet(() -> starts.explainBlocked(primitive, Task.STOP));
  }
}
