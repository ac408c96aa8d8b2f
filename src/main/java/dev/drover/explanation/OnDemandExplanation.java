package dev.drover.explanation;

import dev.drover.explanation.reason.Answer;
import dev.drover.explanation.reason.Reason;
import dev.drover.explanation.reason.Reason.Arrived;
import dev.drover.explanation.reason.Sentences;
import dev.drover.explanation.reason.Style;
import dev.drover.model.NodeKind;
import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.fact.RestartsInPlace;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.DecisionExplanation;
import dev.drover.model.plan.DecisionExplanation.IneffectiveMove;
import dev.drover.model.plan.DefeatedRequest;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.plan.StateReference;
import dev.drover.model.plan.StoppedResource;
import dev.drover.model.plan.SubjectExplanation;
import dev.drover.model.plan.TimedWaits;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.InstanceName;
import dev.drover.scheduler.DecisionTracer;
import dev.drover.scheduler.DecisionTracer.DecisionTrace;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Explains a decision by making it again when an operator asks. */
public final class OnDemandExplanation implements DecisionExplanation {
  private final Decision decision;
  private final ClusterState state;
  private final DecisionTracer tracer;
  private final Map<String, String> fencingErrors;
  private final Style style;
  private final List<Decision> earlier;

  /** What the first question has found out. Two threads at most find it out twice. */
  private volatile @Nullable ExplanationContext context;

  private volatile @Nullable List<StoppedResource> stoppedResources;

  private volatile @Nullable OnDemandExplanation ofWholeCluster;

  private OnDemandExplanation(
      Decision decision,
      ClusterState state,
      DecisionTracer tracer,
      Map<String, String> fencingErrors,
      Style style,
      List<Decision> earlier) {
    this.style = style;
    this.earlier = earlier;
    this.fencingErrors = fencingErrors;
    this.decision = decision;
    this.state = state;
    this.tracer = tracer;
  }

  /** Returns a decision that can be explained. */
  public static Decision addTo(Decision decision, ClusterState state, DecisionTracer tracer) {
    return decision.withExplanation(
        new OnDemandExplanation(decision, state, tracer, Map.of(), Style.PLAIN, List.of()));
  }

  private ExplanationContext context() {
    ExplanationContext known = context;
    if (known == null) {
      known = new ExplanationContext(tracer, tracer.trace(state), fencingErrors, style, earlier);
      context = known;
    }
    return known;
  }

  /**
   * Returns the explanation that says where services run. A member that restarts in place only
   * pretends that its lost partner is in maintenance, so that is the explanation without the
   * pretence.
   */
  private OnDemandExplanation ofWholeCluster() {
    OnDemandExplanation known = ofWholeCluster;
    if (known == null) {
      known =
          state.status().nodes().stream()
              .filter(node -> node.attributes().containsKey(RestartsInPlace.ATTRIBUTE))
              .map(node ->
                  new StateReference(
                      StateReference.Kind.NODE_ATTRIBUTE, node.name(), RestartsInPlace.ATTRIBUTE))
              .findFirst()
              .map(mark -> explainState(StateReferenceRemover.remove(state, mark)))
              .orElse(this);
      ofWholeCluster = known;
    }
    return known;
  }

  private OnDemandExplanation explainState(ClusterState other) {
    DecisionTrace trace = tracer.trace(other);
    OnDemandExplanation explanation =
        new OnDemandExplanation(trace.decision(), other, tracer, fencingErrors, style, earlier);
    explanation.context = new ExplanationContext(tracer, trace, fencingErrors, style, earlier);
    return explanation;
  }

  @Override
  public List<StoppedResource> stoppedResources() {
    List<StoppedResource> known = stoppedResources;
    if (known == null) {
      known = ofWholeCluster().findStoppedResources();
      stoppedResources = known;
    }
    return known;
  }

  private List<StoppedResource> findStoppedResources() {
    List<ResourceAssessment> stopped = StoppedResourceExplainer.findStopped(decision);
    List<ResourceAssessment> unpromoted = PromotionExplainer.findUnpromoted(decision);
    if (stopped.isEmpty() && unpromoted.isEmpty()) {
      return List.of();
    }
    ExplanationContext known = context();
    return Stream.concat(
            unpromoted.stream().flatMap(clone -> known.promotions.describeMissing(clone).stream()),
            stopped.stream().map(known.stopped::describe))
        .toList();
  }

  @Override
  public List<StoppedResource> stoppedPartsOf(String resource) {
    OnDemandExplanation whole = ofWholeCluster();
    return whole.findInactive(resource).map(whole.context().stopped::describe).toList();
  }

  private Stream<ResourceAssessment> findInactive(String name) {
    return context().primitivesNamed(name).stream()
        .filter(primitive -> !context().isActive(primitive));
  }

  @Override
  public Stream<String> sentencesAbout(String name) {
    return Stream.of(ofWholeCluster(), this)
        .distinct()
        .flatMap(each -> each.ownSentencesAbout(name));
  }

  private Stream<String> ownSentencesAbout(String name) {
    StoppedResourceExplainer stopped = context().stopped;
    Stream<Answer> ofParts =
        findInactive(name)
            .flatMap(primitive -> {
              Answer answer = stopped.answer(primitive);
              return Stream.concat(
                  Stream.of(answer), stopped.findAll(primitive).map(answer::stoppedBecause));
            });
    Stream<Answer> own =
        Stream.of(answer(name), answerNamingGroup(name), answerAboutPlace(name))
            .flatMap(Optional::stream)
            .distinct()
            .flatMap(answer ->
                answer.reason() instanceof Arrived arrived
                    ? Stream.of(answer, answer.because(arrived.reason()))
                    : Stream.of(answer));
    return Stream.concat(ofParts, own).flatMap(Sentences::inAllForms).distinct();
  }

  private Optional<Answer> answerAboutPlace(String name) {
    return context().primitivesNamed(name).isEmpty()
        ? Optional.empty()
        : Optional.of(new ResourceExplainer(context(), name).answerAboutPlace());
  }

  private Optional<Answer> answerNamingGroup(String name) {
    return context().primitivesNamed(name).isEmpty()
        ? Optional.empty()
        : Optional.of(new ResourceExplainer(context(), name).answerNamingGroup());
  }

  /** Returns the first sentence about a resource or node, before it is put into words. */
  Optional<Answer> answer(String name) {
    return context().primitivesNamed(name).isEmpty()
        ? decision.assessment().findNode(name).map(new NodeExplainer(context())::answer)
        : Optional.of(new ResourceExplainer(context(), name).answer());
  }

  @Override
  public Optional<String> explainDeparture(String resource, Role role, String node) {
    ExplanationContext known = context();
    return known.primitivesNamed(resource).isEmpty()
        ? Optional.empty()
        : Optional.of(
            Sentences.toRemember(
                known.relatedRules.addTo(
                    new ResourceExplainer(known, resource).explainDeparture(role, node))));
  }

  @Override
  public Optional<String> explainAction(Action action) {
    return new ActionExplainer(context())
        .explain(action)
        .map(reason -> Sentences.ofAction(reason, style));
  }

  @Override
  public Optional<String> explainFencing(NodeAssessment node) {
    return Optional.ofNullable(node.uncleanReason())
        .map(reported -> Sentences.clause(new Reason.Reported(node.name(), reported), style));
  }

  @Override
  public DecisionExplanation withFencingErrors(Map<String, String> errors) {
    return errors.equals(fencingErrors)
        ? this
        : new OnDemandExplanation(decision, state, tracer, errors, style, earlier);
  }

  @Override
  public DecisionExplanation inPlainWords(@Nullable Instant start, List<Decision> before) {
    Style other = new Style(true, start);
    return other.equals(style) && before.isEmpty() && earlier.isEmpty()
        ? this
        : inStyle(other, before);
  }

  private OnDemandExplanation inStyle(Style other, List<Decision> before) {
    OnDemandExplanation plain =
        new OnDemandExplanation(decision, state, tracer, fencingErrors, other, before);
    ExplanationContext known = context;
    if (known != null) {
      plain.context =
          new ExplanationContext(tracer, known.trace, fencingErrors, plain.style, before);
    }
    return plain;
  }

  /** Returns why another decision has placed a primitive on a node. */
  static Optional<Reason> explainPlace(Decision other, String primitive, String node) {
    return other.explanation() instanceof OnDemandExplanation explanation
        ? explanation
            .context()
            .resource(primitive)
            .map(found -> explanation.context().placements.explain(found, node))
        : Optional.empty();
  }

  @Override
  public Stream<String> scoresInFavourOf(Action action) {
    return new ActionExplainer(context()).findScoresInFavour(action);
  }

  @Override
  public Optional<String> findWaitRule(TimedWaits.Wait wait) {
    return WaitRuleFinder.find(context(), wait);
  }

  @Override
  public Optional<String> findStandbyRule(String node) {
    return decision
        .assessment()
        .findNode(node)
        .filter(found -> tracer.hasOwnRules())
        .flatMap(found -> context().modes.findStandbyRule(found));
  }

  @Override
  public Optional<String> findMaintenanceRule(String node) {
    return decision
        .assessment()
        .findNode(node)
        .filter(found -> tracer.hasOwnRules())
        .flatMap(found -> context().modes.findMaintenanceRule(found));
  }

  @Override
  public Optional<SubjectExplanation> explain(String name) {
    return ofWholeCluster().explain(name, true);
  }

  @Override
  public Optional<SubjectExplanation> explainWithProof(String name) {
    return explain(name)
        .map(found ->
            found.goal() == SubjectExplanation.Effect.RUN_RESOURCES
                ? found
                : found.withProof(
                    new ResourceExplainer(ofWholeCluster().context(), name).findProof()));
  }

  @Override
  public Optional<SubjectExplanation> explainBriefly(String name) {
    return ofWholeCluster().explain(name, false);
  }

  @Override
  public Set<String> primitivesBehind(String name) {
    Stream<String> failed =
        answer(name).stream()
            .flatMap(answer -> context().citations.referencesOf(answer.reason()).stream())
            .filter(reference -> reference.kind() == StateReference.Kind.FAILURES)
            .map(reference -> InstanceName.primitiveOf(reference.owner()));
    return Stream.concat(
            context().primitivesNamed(name).stream().map(ResourceAssessment::baseName), failed)
        .collect(Collectors.toSet());
  }

  @Override
  public List<DefeatedRequest> defeatedRequests() {
    return new DefeatedRequestFinder(decision, state.configuration(), this::context).find();
  }

  @Override
  public Optional<IneffectiveMove> explainMove(
      String resource, String node, Score score, boolean isPromotion) {
    return new MoveExplainer(decision, this::context, resource, node).explain(score, isPromotion);
  }

  private Optional<SubjectExplanation> explain(String name, boolean withTrials) {
    ExplanationContext known = context();
    List<ResourceAssessment> primitives = known.primitivesNamed(name);
    if (!primitives.isEmpty() && !(withTrials && meansNode(name, known))) {
      return Optional.of(new ResourceExplainer(known, name).explain(withTrials));
    }
    return decision
        .assessment()
        .findNode(name)
        .map(node -> new NodeExplainer(known).explain(node, withTrials));
  }

  /**
   * Whether a name stands for a remote or guest node rather than for its connection. The connection
   * explains only a node that is offline without fencing.
   */
  private boolean meansNode(String name, ExplanationContext known) {
    return decision
        .assessment()
        .findNode(name)
        .filter(node -> node.kind() != NodeKind.MEMBER)
        .filter(node ->
            node.online()
                || node.uncleanReason() != null
                || known.past.findAbsence(name).isPresent())
        .isPresent();
  }

  /**
   * The explanation follows from the decision, so that it makes no decision differ from another.
   */
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof OnDemandExplanation;
  }

  @Override
  public int hashCode() {
    return OnDemandExplanation.class.hashCode();
  }
}
