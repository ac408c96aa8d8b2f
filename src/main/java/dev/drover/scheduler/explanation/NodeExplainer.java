package dev.drover.scheduler.explanation;

import dev.drover.model.fact.CanBeFenced;
import dev.drover.model.fact.FencingAvailable;
import dev.drover.model.fact.Quorum;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.plan.StateReference;
import dev.drover.model.plan.SubjectExplanation;
import dev.drover.scheduler.explanation.RequiredChangeFinder.Goal;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Explains why a node is fenced, unavailable or empty, or which resources it runs. */
final class NodeExplainer {
  private static final int MAX_RESOURCES = 20;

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
        reason.text() + ".",
        !withTrials || goal.isReached(context)
            ? List.of()
            : new RequiredChangeFinder(context, goal).find(),
        List.of(),
        withTrials
            ? new CitationFilter(context).filter(reason.toCauses(context.citations))
            : List.of(),
        describeResources(node));
  }

  private Reason findReason(NodeAssessment node) {
    Optional<Reason> obstacle = nodeObstacles.findForAll(node);
    if (obstacle.isPresent()) {
      return node.uncleanReason() == null ? obstacle.get() : describeFencing(node, obstacle.get());
    }
    List<String> placed = placedOn(node).map(ResourceAssessment::id).toList();
    return placed.isEmpty()
        ? explainEmptyNode(node)
        : Reason.of("%s runs %s".formatted(node.name(), Reason.joinNames(placed)));
  }

  private Reason describeFencing(NodeAssessment node, Reason reason) {
    boolean isFenced = new StartExplainer(context).isFenced(node);
    String failures = context.describeFencingFailures(node.name());
    String progress =
        !isFenced
            ? ", but cannot be fenced: " + findObstacle(node)
            : failures.isEmpty() ? "" : "; that " + failures;
    return new Reason(
        reason.text() + progress, reason.facts(), reason.references(), reason.reasons());
  }

  private String findObstacle(NodeAssessment node) {
    if (context.conclusions.facts(Quorum.class).stream().noneMatch(Quorum::held)
        && context.conclusions.facts(FencingAvailable.class).size() > 0) {
      return "the cluster has no quorum";
    }
    return context.conclusions.factsAbout(node.id(), CanBeFenced.class, CanBeFenced::node).isEmpty()
        ? "there is no fencing device, or fencing is disabled"
        : "no resource needs it";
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
                    "%s cannot run there".formatted(primitive.id()),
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
