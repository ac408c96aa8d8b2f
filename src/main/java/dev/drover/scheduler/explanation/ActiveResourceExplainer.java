package dev.drover.scheduler.explanation;

import dev.drover.model.fact.RecoverForGuestNode;
import dev.drover.model.fact.RedoOperation;
import dev.drover.model.fact.RunsInside;
import dev.drover.model.fact.StopForAgentChange;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.plan.SubjectExplanation.Advice;
import dev.drover.model.task.Task;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Explains why an active primitive stays, moves, restarts or stops, and what that waits for. */
final class ActiveResourceExplainer {
  private final ExplanationContext context;
  private final StoppedResourceExplainer stoppedResources;
  private final PlacementExplainer placements;
  private final StartExplainer starts;

  ActiveResourceExplainer(ExplanationContext context, StoppedResourceExplainer stoppedResources) {
    this.context = context;
    this.stoppedResources = stoppedResources;
    this.placements = new PlacementExplainer(context);
    this.starts = new StartExplainer(context);
  }

  /** Returns whether a primitive keeps running where it is, without a failure. */
  boolean isSettled(ResourceAssessment primitive) {
    return stoppedResources.isActive(primitive)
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
    String current = Reason.joinNames(primitive.activeOn());
    Optional<String> next = context.placedNode(id);
    Optional<Action> stop = findStop(primitive);
    Optional<Action> start =
        context.findAction(id, Task.START).or(() -> context.findAction(id, Task.MIGRATE_FROM));
    boolean staysThere = next.filter(primitive.activeOn()::contains).isPresent();
    if (staysThere && stop.isEmpty()) {
      return primitive.failed()
          ? Answer.of(id, "has failed on " + current, explainUnrecovered(primitive))
          : Answer.of(id, "runs on " + current, placements.explain(primitive, next.orElseThrow()));
    }
    if (next.isEmpty() || start.isEmpty()) {
      return stop.isPresent()
          ? explainStop(primitive, stop.get(), current)
          : explainImpossibleStop(primitive, current);
    }
    Optional<NodeAssessment> fenced = context.findAwaitedFencing(start.get());
    if (fenced.isPresent()) {
      return Answer.of(
          id,
          "waits for the fencing of %s before it %s %s"
              .formatted(fenced.get().name(), staysThere ? "restarts on" : "moves to", next.get()),
          new FencingExplainer(context).explainUnclean(fenced.get()));
    }
    return staysThere
        ? Answer.of(
            id,
            "restarts on " + next.get(),
            explainRestart(primitive, stop.orElseThrow(), start.get()))
        : Answer.of(
            id,
            "moves from %s to %s".formatted(current, next.get()),
            placements.explain(primitive, next.get()));
  }

  private Answer explainStop(ResourceAssessment primitive, Action stop, String current) {
    Reason reason = stoppedResources.explain(primitive).reason();
    String state =
        context
            .findAwaitedFencing(stop)
            .map(node -> "stops on %s after the fencing of %s".formatted(current, node.name()))
            .orElse("stops on " + current);
    return new Answer(primitive.id(), state, reason, true);
  }

  private Answer explainImpossibleStop(ResourceAssessment primitive, String current) {
    Optional<String> next = context.placedNode(primitive.id());
    Reason blocked = stoppedResources.blockedActions().explainStop(primitive);
    if (next.isPresent()) {
      return Answer.of(
          primitive.id(), "cannot move from %s to %s".formatted(current, next.get()), blocked);
    }
    Reason need = stoppedResources.explain(primitive).reason();
    return new Answer(
        primitive.id(),
        "has to stop on " + current,
        Reason.from("%s, but %s".formatted(need.text(), blocked.text()), need, blocked),
        true);
  }

  /** Returns the failure of a primitive, and why the cluster does not restart it. */
  private Reason explainUnrecovered(ResourceAssessment primitive) {
    Optional<Reason> failure = findFailure(primitive);
    Reason response =
        placements
            .findStay(primitive)
            .orElseGet(
                () ->
                    context.findAction(primitive.id(), Task.DEMOTE).isPresent()
                        ? Reason.of("it is demoted")
                        : stoppedResources.blockedActions().explainStop(primitive));
    boolean lacksFencing =
        primitive.blocked()
            && new FencingExplainer(context).isDisabled()
            && activeNodes(primitive)
                .flatMap(
                    node ->
                        context.wording.findLastFailedOperation(primitive.id(), node.id()).stream())
                .anyMatch(operation -> operation.operation() == Task.STOP);
    String text =
        lacksFencing
            ? "it is blocked, because fencing is disabled (fencing-enabled=false)"
            : response.text();
    return Reason.from(failure.map(found -> found.text() + ", and ").orElse("") + text, response)
        .withAdvice(
            primitive.blocked()
                ? List.of(
                    new Advice(
                        "make sure that %s has stopped, fix the cause, and clean up its failures"
                            .formatted(primitive.baseName()),
                        List.of("resource", "cleanup", primitive.baseName())))
                : List.of());
  }

  private Stream<NodeAssessment> activeNodes(ResourceAssessment primitive) {
    return primitive.activeOn().stream()
        .flatMap(name -> context.decision.assessment().findNode(name).stream());
  }

  private Optional<Reason> findFailure(ResourceAssessment primitive) {
    return activeNodes(primitive)
        .filter(node -> primitive.failed())
        .flatMap(node -> context.wording.findLastFailure(primitive.id(), node.id()).stream())
        .findFirst()
        .map(Reason::of);
  }

  private Reason explainRestart(ResourceAssessment primitive, Action stop, Action start) {
    if (primitive.activeOn().size() > 1) {
      return Reason.of(
          "it is active on %s, and may run only once (`multiple-active`)"
              .formatted(Reason.joinNames(primitive.activeOn())));
    }
    return findFailure(primitive)
        .or(() -> findRestartRule(primitive.id()))
        .or(
            () ->
                starts.findActionsBefore(start).stream()
                    .filter(
                        action ->
                            (action.task() == Task.START || action.task() == Task.PROMOTE)
                                && !primitive.id().equals(action.resource()))
                    .findFirst()
                    .map(
                        first ->
                            Reason.of("it is ordered after " + StartExplainer.describe(first))))
        .orElseGet(
            () ->
                Reason.of(
                    Reason.withDetails(
                        "the transition requires it",
                        Objects.requireNonNullElse(stop.reason(), ""))));
  }

  private Optional<Reason> findRestartRule(String id) {
    ConclusionIndex facts = context.conclusions;
    return Stream.of(
            facts.factsAbout(id, StopForAgentChange.class, StopForAgentChange::resource).stream()
                .map(fact -> Reason.of("its agent was replaced", fact)),
            facts.factsAbout(id, RedoOperation.class, RedoOperation::resource).stream()
                .filter(fact -> fact.intervalMs() == 0)
                .map(fact -> Reason.of("its parameters have changed", fact)),
            facts.factsAbout(id, RecoverForGuestNode.class, RecoverForGuestNode::resource).stream()
                .map(
                    fact ->
                        Reason.of(
                            "that recovers its guest node " + context.nodeName(fact.guest()),
                            fact)),
            facts.facts(RunsInside.class).stream()
                .filter(inside -> inside.launcher().equals(id))
                .flatMap(inside -> context.resource(inside.resource()).stream())
                .filter(ResourceAssessment::failed)
                .map(
                    failed ->
                        Reason.of("%s, which runs inside it, has failed".formatted(failed.id()))))
        .flatMap(reasons -> reasons)
        .findFirst();
  }
}
