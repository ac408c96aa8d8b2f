package dev.drover.scheduler.explanation;

import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.NodeAssessment.RecoveryWaitCondition;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.plan.StateReference;
import dev.drover.model.plan.SubjectExplanation;
import dev.drover.model.plan.SubjectExplanation.Effect;
import dev.drover.model.status.NodeState;
import dev.drover.scheduler.explanation.RequiredChangeFinder.Goal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Explains why a node is fenced, unavailable or empty, or which resources it runs. */
final class NodeExplainer {
  private static final int MAX_RESOURCES = 20;

  /** For this long, the first sentence about a node that has returned mentions its fencing. */
  private static final Duration RECENT = Duration.ofDays(1);

  private final ExplanationContext context;
  private final NodeObstacleFinder nodeObstacles;

  NodeExplainer(ExplanationContext context) {
    this.context = context;
    this.nodeObstacles = new NodeObstacleFinder(context);
  }

  /**
   * The goal that a node can run resources.
   *
   * @param isUsable whether it already can, so that the goal is that it is given one
   */
  private record RunningNode(String id, boolean isUsable) implements Goal {
    @Override
    public boolean isReached(ExplanationContext context) {
      return context
          .node(id)
          .filter(context::isUsable)
          .filter(node -> !isUsable || new NodeExplainer(context).runsResource(node))
          .isPresent();
    }

    @Override
    public Set<StateReference> findObstacles(ExplanationContext context) {
      return context
          .node(id)
          .map(node -> new NodeExplainer(context).findReason(node))
          .map(reason -> reason.allReferences(context.citations))
          .orElse(Set.of());
    }
  }

  /**
   * Explains a node.
   *
   * @param withTrials whether to find changes and causes, which takes further decisions
   */
  SubjectExplanation explain(NodeAssessment node, boolean withTrials) {
    Reason reason = findReason(node);
    RunningNode goal = new RunningNode(node.id(), context.isUsable(node));
    return new SubjectExplanation(
        node.name(),
        reason.text() + describePast(node) + ".",
        Effect.RUN_RESOURCES,
        !withTrials || goal.isReached(context)
            ? List.of()
            : new RequiredChangeFinder(context, goal).find(),
        reason.allAdvice(),
        List.of(),
        withTrials
            ? new CitationFilter(context).filter(reason.toCauses(context.citations))
            : List.of(),
        Stream.concat(describeFencingResult(node).stream(), describeResources(node).stream())
            .toList());
  }

  /** Returns what the sentence about the present state of a node lacks; may be empty. */
  private String describePast(NodeAssessment node) {
    PastEventWording past = new PastEventWording(context);
    if (node.leftRunningCondition() != RecoveryWaitCondition.NOTHING) {
      return ": it left the cluster while services were running there";
    }
    if (!node.online()
        && node.uncleanReason() == null
        && past.describeAbsence(node.name()).isEmpty()) {
      return context.reportOf(node).filter(NodeState::wentOffline).isPresent()
          ? ": it was shut down or fenced"
          : "";
    }
    long recently = context.trace.now().minus(RECENT).toEpochMilli();
    return past.findFencing(node.name())
        .filter(
            fencing -> node.online() && node.uncleanReason() == null && fencing.time() > recently)
        .map(
            fencing ->
                "; %s %s, and has returned"
                    .formatted(node.name(), PastEventWording.describe(fencing)))
        .orElse("");
  }

  private Optional<String> describeFencingResult(NodeAssessment node) {
    return new PastEventWording(context)
        .findFencing(node.name())
        .map(
            fencing ->
                "%s %s; result: %s."
                    .formatted(node.name(), PastEventWording.describe(fencing), fencing.result()));
  }

  private Reason findReason(NodeAssessment node) {
    Optional<Reason> obstacle = nodeObstacles.findForAll(node);
    if (obstacle.isPresent()) {
      return obstacle.get();
    }
    List<String> placed = placedOn(node).map(ResourceAssessment::id).toList();
    return placed.isEmpty()
        ? explainEmptyNode(node)
        : Reason.of("%s runs %s".formatted(node.name(), Reason.joinNames(placed)));
  }

  private Reason explainEmptyNode(NodeAssessment node) {
    StoppedResourceExplainer explainer = new StoppedResourceExplainer(context);
    List<Reason> reasons =
        context
            .decision
            .assessment()
            .primitives()
            .filter(primitive -> !primitive.removed())
            .limit(MAX_RESOURCES)
            .map(primitive -> explainAbsence(primitive, node, explainer))
            .toList();
    String text =
        reasons.isEmpty()
            ? "no resource is configured"
            : Reason.join(reasons.stream().map(Reason::text).toList(), 2);
    return new Reason(
        "%s is ready and runs nothing: %s".formatted(node.name(), text),
        List.of(),
        List.of(),
        reasons);
  }

  private Reason explainAbsence(
      ResourceAssessment primitive, NodeAssessment node, StoppedResourceExplainer explainer) {
    Optional<String> placed = context.placedNode(primitive.id());
    return nodeObstacles
        .find(primitive.id(), node)
        .map(
            reason ->
                new Reason(
                    "%s cannot run there, because %s".formatted(primitive.id(), reason.text()),
                    List.of(),
                    List.of(),
                    List.of(reason)))
        .orElseGet(
            () ->
                placed.isPresent()
                    ? Reason.of("%s is on %s".formatted(primitive.id(), placed.get()))
                    : new Reason(
                        "%s does not run".formatted(primitive.id()),
                        List.of(),
                        List.of(),
                        List.of(explainer.explain(primitive).reason())));
  }

  private boolean runsResource(NodeAssessment node) {
    return placedOn(node).anyMatch(context::isRunningSoon);
  }

  private Stream<ResourceAssessment> placedOn(NodeAssessment node) {
    return context
        .decision
        .assessment()
        .primitives()
        .filter(
            primitive ->
                context.placedNode(primitive.id()).filter(node.name()::equals).isPresent());
  }

  private List<String> describeResources(NodeAssessment node) {
    PlacementExplainer placements = new PlacementExplainer(context);
    return placedOn(node)
        .limit(MAX_RESOURCES)
        .map(
            primitive ->
                "%s: %s."
                    .formatted(primitive.id(), placements.explain(primitive, node.name()).text()))
        .toList();
  }
}
