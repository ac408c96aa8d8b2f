package dev.drover.scheduler.explanation;

import dev.drover.model.NaturalOrder;
import dev.drover.model.ResourceKind;
import dev.drover.model.fact.CloneOptions;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.plan.StateReference;
import dev.drover.model.plan.SubjectExplanation;
import dev.drover.model.plan.SubjectExplanation.Advice;
import dev.drover.model.plan.SubjectExplanation.Effect;
import dev.drover.model.plan.SubjectExplanation.NodeSuitability;
import dev.drover.scheduler.explanation.RequiredChangeFinder.Goal;
import dev.drover.scheduler.explanation.StoppedResourceExplainer.StopReason;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Explains why a resource runs where it does, or why it does not run. */
final class ResourceExplainer {
  private static final int MAX_PARTS = 20;

  private final ExplanationContext context;
  private final StoppedResourceExplainer stoppedResources;
  private final PlacementExplainer placements;
  private final ActiveResourceExplainer activeResources;
  private final PromotionExplainer promotions;

  ResourceExplainer(ExplanationContext context) {
    this.context = context;
    this.stoppedResources = new StoppedResourceExplainer(context);
    this.placements = new PlacementExplainer(context);
    this.activeResources = new ActiveResourceExplainer(context, stoppedResources);
    this.promotions = stoppedResources.promotions();
  }

  /** The goal that a clone has a promoted instance. */
  private record PromotedClone(String id) implements Goal {
    @Override
    public boolean isReached(ExplanationContext context) {
      return context
          .resource(id)
          .filter(new StoppedResourceExplainer(context).promotions()::isPromotedSoon)
          .isPresent();
    }

    @Override
    public Set<StateReference> findObstacles(ExplanationContext context) {
      return context
          .resource(id)
          .map(
              clone ->
                  new StoppedResourceExplainer(context).promotions().explain(id, clone).reason())
          .map(reason -> reason.allReferences(context.citations))
          .orElse(Set.of());
    }
  }

  /** The goal that a primitive runs. */
  private record RunningResource(String id) implements Goal {
    @Override
    public boolean isReached(ExplanationContext context) {
      return context.resource(id).filter(context::isRunningSoon).isPresent();
    }

    @Override
    public boolean isReachedWithout(ExplanationContext present, List<StateReference> references) {
      return present.findRunningWithout(references).contains(id);
    }

    @Override
    public Set<StateReference> findObstacles(ExplanationContext context) {
      return context
          .resource(id)
          .map(primitive -> new StoppedResourceExplainer(context).explain(primitive).reason())
          .map(reason -> reason.allReferences(context.citations))
          .orElse(Set.of());
    }
  }

  /**
   * Explains a resource. The first sentence is about what people most likely ask for: a primitive
   * that runs nowhere, the promoted role, a primitive that changes, the nodes of a clone.
   *
   * @param named all primitives in the resource, or the resource itself
   * @param withTrials whether to find changes and causes, which takes further decisions
   */
  SubjectExplanation explain(String name, List<ResourceAssessment> named, boolean withTrials) {
    List<ResourceAssessment> primitives = withoutSurplusInstances(named);
    ResourceAssessment main = findMain(primitives);
    boolean runsSomewhere =
        !StoppedResourceExplainer.findStopped(context.decision).contains(main)
            && primitives.stream().anyMatch(each -> context.placedNode(each.id()).isPresent());
    boolean isInstance =
        primitives.stream()
            .anyMatch(
                each ->
                    context.withAncestors(each.id()).contains(name)
                        && !name.equals(context.outermost(each).id()));
    Optional<ResourceAssessment> promotable =
        context
            .findPromotableClone(name)
            .filter(
                clone -> runsSomewhere && !isInstance && !promotions.candidates(clone).isEmpty());
    boolean isSettledClone =
        runsSomewhere
            && !isInstance
            && context.outermost(main).kind() == ResourceKind.CLONE
            && primitives.stream()
                .allMatch(each -> activeResources.isSettled(each) || isSpare(each));
    Answer answer =
        promotable
            .map(clone -> promotions.explain(name, clone))
            .orElseGet(() -> isSettledClone ? explainClone(name, primitives, main) : answer(main));
    Goal goal =
        promotable
            .<Goal>map(clone -> new PromotedClone(clone.id()))
            .orElse(new RunningResource(main.id()));
    List<List<StateReference>> changes =
        withTrials && answer.needsChange()
            ? new RequiredChangeFinder(context, goal).find()
            : List.of();
    return new SubjectExplanation(
        name,
        answer.sentence(),
        promotable.isPresent() ? Effect.BE_PROMOTED : Effect.RUN,
        changes,
        findAdvice(answer, changes),
        assessNodes(
            primitives,
            promotable
                .flatMap(
                    clone ->
                        clone
                            .primitives()
                            .filter(primitives::contains)
                            .min(Comparator.comparing(each -> !isSpare(each))))
                .orElse(main)),
        withTrials
            ? new CitationFilter(context).filter(answer.reason().toCauses(context.citations))
            : List.of(),
        primitives.stream()
            .filter(primitive -> primitive != main || promotable.isPresent())
            .limit(MAX_PARTS)
            .map(primitive -> answer(primitive).sentence())
            .toList(),
        withTrials ? new ScoreWording(context).findRules(main) : List.of());
  }

  /** Begins with a warning if a change or an obstacle is a ban of the promoted role. */
  private List<Advice> findAdvice(Answer answer, List<List<StateReference>> changes) {
    if (!answer.needsChange()) {
      return answer.reason().allAdvice();
    }
    Set<StateReference> obstacles = new HashSet<>(answer.reason().allReferences(context.citations));
    changes.forEach(obstacles::addAll);
    return Stream.concat(
            new LocationWording(context).findPromotionWarnings(obstacles),
            answer.reason().allAdvice().stream())
        .toList();
  }

  /** Leaves out inactive instances that exist only because a node has a history of the clone. */
  private static List<ResourceAssessment> withoutSurplusInstances(
      List<ResourceAssessment> primitives) {
    List<ResourceAssessment> wanted =
        primitives.stream().filter(each -> !each.removed() || !each.activeOn().isEmpty()).toList();
    return wanted.isEmpty() ? primitives : wanted;
  }

  /** Returns the primitive that needs an explanation most. */
  private ResourceAssessment findMain(List<ResourceAssessment> primitives) {
    List<ResourceAssessment> stoppedEverywhere =
        StoppedResourceExplainer.findStopped(context.decision);
    return primitives.stream()
        .min(
            Comparator.comparing((ResourceAssessment each) -> !stoppedEverywhere.contains(each))
                .thenComparing(each -> !each.failed())
                .thenComparing(activeResources::isSettled)
                .thenComparing(
                    each -> isSpare(each) && context.outermost(each).kind() == ResourceKind.CLONE))
        .orElseThrow();
  }

  private boolean isSpare(ResourceAssessment primitive) {
    return primitive.activeOn().isEmpty() && context.placedNode(primitive.id()).isEmpty();
  }

  /** Says where the instances of a clone run, and why a spare one runs on no further node. */
  private Answer explainClone(
      String name, List<ResourceAssessment> primitives, ResourceAssessment main) {
    List<String> used =
        primitives.stream()
            .filter(each -> each.baseName().equals(main.baseName()))
            .flatMap(each -> each.activeOn().stream())
            .distinct()
            .sorted(NaturalOrder.NAMES)
            .toList();
    ResourceAssessment clone = context.outermost(main);
    Map<String, Reason> obstacles = new LinkedHashMap<>();
    for (NodeAssessment node : context.nodesFor(main)) {
      if (!used.contains(node.name())) {
        new PromotionObstacleFinder(context)
            .findWithoutInstance(clone, node)
            .ifPresent(reason -> obstacles.put(node.name(), reason));
      }
    }
    if (used.isEmpty()) {
      return answer(main);
    }
    String state = "runs on " + Reason.joinNames(used);
    if (isSpare(main) && !obstacles.isEmpty()) {
      return new Answer(
          name,
          "%s, but not on %s".formatted(state, Reason.joinNames(List.copyOf(obstacles.keySet()))),
          Reason.ofNodes(obstacles),
          true);
    }
    Optional<CloneOptions> options = stoppedResources.findOptions(clone);
    String limit =
        isSpare(main)
            ? "no node may run more instances (clone-node-max=%d)"
                .formatted(options.map(CloneOptions::nodeMax).orElse(1))
            : "all its instances run (clone-max=%d)"
                .formatted(options.map(CloneOptions::max).orElse(used.size()));
    return Answer.of(name, state, placements.findStay(main).orElse(Reason.of(limit)));
  }

  /** Assesses each node for the instance that is placed there, or else for the given one. */
  private List<NodeSuitability> assessNodes(
      List<ResourceAssessment> primitives, ResourceAssessment main) {
    Map<String, ResourceAssessment> instancesByNode = new HashMap<>();
    for (ResourceAssessment each : primitives) {
      if (each.baseName().equals(main.baseName())) {
        context.placedNode(each.id()).ifPresent(node -> instancesByNode.putIfAbsent(node, each));
      }
    }
    Optional<ResourceAssessment> promotable = context.findPromotableClone(main.id());
    return context.nodesFor(main).stream()
        .map(node -> placements.assessNode(instancesByNode.getOrDefault(node.name(), main), node))
        .map(node -> promotable.map(clone -> promotions.addPromotion(clone, node)).orElse(node))
        .toList();
  }

  private Answer answer(ResourceAssessment primitive) {
    if (!stoppedResources.isActive(primitive)) {
      StopReason stopped = stoppedResources.explain(primitive);
      return new Answer(
          stoppedResources.describe(primitive, stopped).name(),
          stopped.isStarting() ? "does not run yet" : "does not run",
          stopped.reason(),
          !stopped.isStarting());
    }
    return context
        .findPromotableClone(primitive.id())
        .filter(clone -> activeResources.isSettled(primitive))
        .flatMap(clone -> promotions.explainInstance(clone, primitive))
        .orElseGet(() -> activeResources.explain(primitive));
  }
}
