package dev.drover.explanation;

import dev.drover.explanation.reason.Answer;
import dev.drover.explanation.reason.Answer.State;
import dev.drover.explanation.reason.Reason;
import dev.drover.explanation.reason.Reason.Condition;
import dev.drover.explanation.reason.Reason.Each;
import dev.drover.explanation.reason.Reason.Outscored;
import dev.drover.explanation.reason.Reason.Tie;
import dev.drover.explanation.reason.Reason.Together;
import dev.drover.explanation.reason.Remedies;
import dev.drover.explanation.reason.Sentences;
import dev.drover.model.NaturalOrder;
import dev.drover.model.ResourceKind;
import dev.drover.model.Role;
import dev.drover.model.fact.CloneOptions;
import dev.drover.model.fact.ForeignCopy;
import dev.drover.model.fact.LocationPreference;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.plan.StateReference;
import dev.drover.model.plan.SubjectExplanation;
import dev.drover.model.plan.SubjectExplanation.NodeSuitability;
import dev.drover.model.problem.Remedy;
import dev.drover.model.problem.RemedyKind;
import dev.drover.model.status.InstanceName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Explains why a resource runs where it does, or why it does not run. */
final class ResourceExplainer {
  private static final int MAX_PARTS = 20;

  private final ExplanationContext context;
  private final String name;
  private final List<ResourceAssessment> primitives;

  /** The primitive that needs an explanation most. */
  private final ResourceAssessment main;

  /** Whether the subject is a whole clone or bundle, or a primitive or group, that has a node. */
  private final boolean runsAsWhole;

  /** The clone whose promoted role the answer is about. */
  private final Optional<ResourceAssessment> promotable;

  /** Creates an explainer for the name of a primitive, group, clone, bundle or instance. */
  ResourceExplainer(ExplanationContext context, String name) {
    this.context = context;
    this.name = name;
    this.primitives = withoutSurplusInstances(context.primitivesNamed(name));
    List<ResourceAssessment> stopped = StoppedResourceExplainer.findStopped(context.decision);
    this.main =
        Collections.min(
            primitives,
            Comparator.comparing((ResourceAssessment each) -> !stopped.contains(each))
                .thenComparing(each -> !each.failed())
                .thenComparing(context.active::isSettled)
                .thenComparing(
                    each -> isSpare(each) && context.outermost(each).kind() == ResourceKind.CLONE));
    this.runsAsWhole =
        !stopped.contains(main)
            && primitives.stream().anyMatch(each -> context.placedNode(each.id()).isPresent())
            && primitives.stream()
                .noneMatch(each ->
                    context.withAncestors(each.id()).contains(name)
                        && !name.equals(context.outermost(each).id()));
    this.promotable =
        context
            .findPromotableClone(name)
            .filter(clone -> runsAsWhole && !context.promotions.candidates(clone).isEmpty());
  }

  /** The goal that a clone has a promoted instance. */
  private record PromotedClone(String id) implements Goal {
    @Override
    public boolean isReached(ExplanationContext context) {
      return context.resource(id).filter(context.promotions::isPromotedSoon).isPresent();
    }

    @Override
    public Set<StateReference> findObstacles(ExplanationContext context) {
      return context
          .resource(id)
          .map(clone -> context.promotions.explain(id, clone).reason())
          .map(context.citations::referencesOf)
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
          .map(primitive -> context.stopped.explain(primitive).reason())
          .map(context.citations::referencesOf)
          .orElse(Set.of());
    }
  }

  /** Returns the first sentence. That a running resource is sick matters more than its place. */
  Answer answer() {
    Answer place = answerAboutPlace();
    Answer withEvent = new OutageStartFinder(context).addTo(place, main);
    return new ImpairmentFinder(context, name, primitives)
        .addTo(findFailedPrimary(place).orElse(withEvent));
  }

  /** Finds a promoted instance that has failed, and keeps its role only because it is held. */
  private Optional<Answer> findFailedPrimary(Answer place) {
    return primitives.stream()
        .filter(each -> place.state() == State.PROMOTED && context.isPromotedNext(each.id()))
        .filter(each -> each.failed() && context.isActive(each))
        .findFirst()
        .map(context.active::explain);
  }

  /** Returns the first sentence. If it is about a member of the subject, it names the group. */
  Answer answerNamingGroup() {
    Answer answer = answer();
    if (!context.decision.assessment().namesGroup(name) || answer.subject().equals(name)) {
      return answer;
    }
    boolean runsTogether =
        answer.state() == State.RUNS
            && primitives.stream()
                .allMatch(each ->
                    each.managed() && !each.failed() && each.activeOn().equals(main.activeOn()));
    String subject =
        runsTogether ? name : SubjectExplanation.describeMember(answer.subject(), name);
    return new Answer(
        subject, answer.state(), answer.names(), answer.reason(), answer.needsChange());
  }

  /**
   * Returns where the resource runs, and why. It is about what people most likely ask for: a
   * primitive that runs nowhere, the promoted role, a primitive that changes, the nodes of a clone.
   */
  Answer answerAboutPlace() {
    boolean isSettledClone =
        runsAsWhole
            && context.outermost(main).kind() == ResourceKind.CLONE
            && primitives.stream()
                .allMatch(each -> context.active.isSettled(each) || isSpare(each));
    return promotable
        .map(clone -> context.promotions.explain(name, clone))
        .orElseGet(() -> isSettledClone ? explainClone() : answer(main));
  }

  /**
   * Explains the resource.
   *
   * @param withTrials whether to find changes and causes, which takes further decisions
   */
  SubjectExplanation explain(boolean withTrials) {
    Answer answer = answerNamingGroup();
    List<List<StateReference>> changes =
        withTrials && answer.needsChange()
            ? new RequiredChangeFinder(context, goal()).find()
            : List.of();
    boolean isPromotable = promotable.isPresent();
    String mover = isPromotable ? name : main.id();
    return new SubjectExplanation(
        name,
        Sentences.first(answer, context.style),
        Sentences.inFull(answer, context.style).orElse(null),
        isPromotable ? SubjectExplanation.Effect.BE_PROMOTED : SubjectExplanation.Effect.RUN,
        changes,
        List.of(),
        findAdvice(answer, changes),
        assessNodes(
            promotable
                .flatMap(clone ->
                    clone
                        .primitives()
                        .filter(primitives::contains)
                        .min(Comparator.comparing(each -> !isSpare(each))))
                .orElse(main)),
        withTrials
            ? new CitationFilter(context)
                .filter(context.citations.trace(answer.reason(), context.style))
            : List.of(),
        primitives.stream()
            .filter(primitive -> primitive != main || isPromotable)
            .limit(MAX_PARTS)
            .map(primitive -> Sentences.first(answer(primitive), context.style))
            .toList(),
        withTrials ? findScoreRules() : List.of(),
        context
            .past
            .findAll(main, isPromotable ? Role.PROMOTED : Role.STARTED)
            .map(moved -> Sentences.past(mover, moved, context.style))
            .toList());
  }

  private List<Remedy> findAdvice(Answer answer, List<List<StateReference>> changes) {
    List<Remedy> advice = new ArrayList<>();
    if (answer.needsChange()) {
      findWarnings(answer, changes).forEach(advice::add);
      new NextAttemptFinder(context).findFor(answer.reason()).forEach(advice::add);
    }
    Remedies.of(answer.reason()).forEach(advice::add);
    UntiedAddress.findAdvice(main.baseName(), context.trace.state().configuration())
        .ifPresent(advice::add);
    // A change may be a cleanup, which helps only after a repair.
    changes.stream()
        .flatMap(List::stream)
        .filter(change -> change.kind() == StateReference.Kind.FAILURES)
        .map(StateReference::owner)
        .distinct()
        .map(RemedyKind.REPAIR_AND_CLEAN_UP::of)
        .filter(
            cleanup -> advice.stream().noneMatch(given -> given.words().equals(cleanup.words())))
        .toList()
        .forEach(advice::add);
    return List.copyOf(advice);
  }

  private Goal goal() {
    return promotable
        .<Goal>map(clone -> new PromotedClone(clone.id()))
        .orElse(new RunningResource(main.id()));
  }

  /** Returns settings and failures that together leave the resource no place. */
  List<SubjectExplanation.Cause> findProof() {
    Answer answer = answerAboutPlace();
    return answer.needsChange() && answer.state() != State.RUNS_PARTLY
        ? new ProofFinder(context, main.id(), goal()).find()
        : List.of();
  }

  boolean isExtraCopy(String node) {
    Optional<String> id = context.nodeNamed(node).map(NodeAssessment::id);
    return primitives.stream()
        .flatMap(each -> context.factsAbout(each.id(), ForeignCopy.class, ForeignCopy::resource))
        .anyMatch(copy -> id.filter(copy.node()::equals).isPresent());
  }

  /** Returns why the resource leaves a node, or gives up its role there and takes it again. */
  Reason explainDeparture(Role role, String node) {
    // The answer about a restart may name only the fencing that it waits for.
    return primitives.stream()
        .filter(each -> each.activeOn().contains(node))
        .filter(each -> context.isPlacedOn(each.id(), node))
        .filter(each -> role != Role.PROMOTED || context.isPromotedNext(each.id()))
        .map(each -> context.active.explainRestart(each, role))
        .filter(restart -> restart.all().noneMatch(Condition.STOP_REQUIRED::equals))
        .findFirst()
        .orElseGet(() -> explainLeaving(role, node));
  }

  private Reason explainLeaving(Role role, String node) {
    return selectFor(node, (role == Role.PROMOTED ? answerAboutPlace() : answer(main)).reason());
  }

  /** Returns the part of the reason for a placement that speaks against a node. */
  static Reason selectFor(String node, Reason reason) {
    for (Reason each : reason.all().toList()) {
      Reason onNode = each instanceof Each obstacles ? obstacles.byName().get(node) : null;
      if (onNode != null) {
        return nameFailedResource(onNode, reason);
      }
    }
    return reason
        .all()
        .filter(
            each -> each instanceof Together || each instanceof Outscored || each instanceof Tie)
        .findFirst()
        .orElse(reason);
  }

  /** A failure that is taken out of a chain of reasons would seem to be the subject's own. */
  private static Reason nameFailedResource(Reason obstacle, Reason chain) {
    boolean isFailure =
        obstacle
            .all()
            .anyMatch(each ->
                each instanceof Reason.FailureCount
                    || (each instanceof Reason.Failure failure && failure.resource() == null));
    if (!isFailure || obstacle.find(Reason.Via.class).isPresent()) {
      return obstacle;
    }
    return chain
        .all()
        .flatMap(each -> each instanceof Reason.Via via ? Stream.of(via) : Stream.empty())
        .filter(via -> via.all().anyMatch(obstacle::equals))
        .reduce((outer, inner) -> inner)
        .map(via -> Reason.Link.CANNOT_RUN.to(InstanceName.primitiveOf(via.name()), obstacle))
        .orElse(obstacle);
  }

  /** Returns the rules that have concluded the parts of the scores. */
  private List<SubjectExplanation.Cause> findScoreRules() {
    ResourceAssessment scored = context.placements.findChooser(main);
    return context.decision.assessment().nodes().stream()
        .flatMap(node -> context.scores.placementScore(scored, node).parts().stream())
        .flatMap(part -> part.facts().stream())
        .flatMap(fact -> context.conclusions.conclusionsOf(fact).stream())
        .map(conclusion -> context.citations.cite(conclusion, List.of()))
        .distinct()
        .toList();
  }

  /** Warns of each change or obstacle that is a ban of the promoted role. */
  private Stream<Remedy> findWarnings(Answer answer, List<List<StateReference>> changes) {
    Set<String> constraints =
        Stream.concat(
                context.citations.referencesOf(answer.reason()).stream(),
                changes.stream().flatMap(List::stream))
            .filter(each -> each.kind() == StateReference.Kind.CONSTRAINT)
            .map(StateReference::name)
            .collect(Collectors.toSet());
    return context.conclusions.facts(LocationPreference.class).stream()
        .filter(each -> each.role() == Role.PROMOTED && each.score().isNegative())
        .map(each -> AppliedLocation.of(each, context))
        .filter(ban -> constraints.contains(ban.id()))
        .map(ban ->
            ban.isMadeByDrbd()
                ? RemedyKind.AWAIT_DRBD.of(ban.id())
                : RemedyKind.CHECK_DATA.of(ban.id()))
        .distinct();
  }

  /** Leaves out inactive instances that exist only because a node has a history of the clone. */
  private static List<ResourceAssessment> withoutSurplusInstances(
      List<ResourceAssessment> primitives) {
    List<ResourceAssessment> wanted =
        primitives.stream().filter(each -> !each.removed() || !each.activeOn().isEmpty()).toList();
    return wanted.isEmpty() ? primitives : wanted;
  }

  private boolean isSpare(ResourceAssessment primitive) {
    return primitive.activeOn().isEmpty() && context.placedNode(primitive.id()).isEmpty();
  }

  /** Says where the instances of a clone run, and why a spare one runs on no further node. */
  private Answer explainClone() {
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
    if (isSpare(main) && !obstacles.isEmpty()) {
      return new Answer(
          name,
          State.RUNS_PARTLY,
          List.of(used, List.copyOf(obstacles.keySet())),
          new Each(obstacles),
          true);
    }
    Optional<CloneOptions> options = context.optionsOf(clone);
    Reason limit =
        isSpare(main)
            ? Condition.INSTANCES_PER_NODE.by(
                "clone-node-max", options.map(CloneOptions::nodeMax).orElse(1))
            : Condition.ALL_INSTANCES_RUN.by(
                "clone-max", options.map(CloneOptions::max).orElse(used.size()));
    return Answer.of(name, State.RUNS, used, context.placements.findStay(main).orElse(limit));
  }

  /** Assesses each node for the instance that is placed there, or else for the given one. */
  private List<NodeSuitability> assessNodes(ResourceAssessment primitive) {
    Map<String, ResourceAssessment> instancesByNode = new HashMap<>();
    for (ResourceAssessment each : primitives) {
      if (each.baseName().equals(primitive.baseName())) {
        context.placedNode(each.id()).ifPresent(node -> instancesByNode.putIfAbsent(node, each));
      }
    }
    Optional<ResourceAssessment> clone = context.findPromotableClone(primitive.id());
    return context.nodesFor(primitive).stream()
        .map(node ->
            context.placements.assessNode(
                instancesByNode.getOrDefault(node.name(), primitive), node))
        .map(node -> clone.map(found -> context.promotions.addPromotion(found, node)).orElse(node))
        .toList();
  }

  private Answer answer(ResourceAssessment primitive) {
    return !context.isActive(primitive)
        ? context.stopped.answer(primitive)
        : context
            .findPromotableClone(primitive.id())
            .filter(clone -> context.active.isSettled(primitive))
            .flatMap(clone -> context.promotions.explainInstance(clone, primitive))
            .orElseGet(() -> context.active.explain(primitive));
  }
}
