package dev.drover.scheduler.explanation;

import dev.drover.model.NodeKind;
import dev.drover.model.Score;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.DecisionExplanation;
import dev.drover.model.plan.DecisionExplanation.IneffectiveMove;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.plan.StoppedResource;
import dev.drover.model.plan.SubjectExplanation;
import dev.drover.model.status.ClusterState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Explains a decision by making it again when an operator asks. */
public final class OnDemandExplanation implements DecisionExplanation {
  private final Decision decision;
  private final ClusterState state;
  private final DecisionTracer tracer;
  private final Map<String, String> fencingErrors;

  /** What the first question has found out. Two threads at most find it out twice. */
  private volatile @Nullable ExplanationContext context;

  private volatile @Nullable List<StoppedResource> stoppedResources;

  private OnDemandExplanation(
      Decision decision,
      ClusterState state,
      DecisionTracer tracer,
      Map<String, String> fencingErrors) {
    this.fencingErrors = fencingErrors;
    this.decision = decision;
    this.state = state;
    this.tracer = tracer;
  }

  /** Returns a decision that can be explained. */
  public static Decision addTo(Decision decision, ClusterState state, DecisionTracer tracer) {
    return decision.withExplanation(new OnDemandExplanation(decision, state, tracer, Map.of()));
  }

  private ExplanationContext context() {
    ExplanationContext known = context;
    if (known == null) {
      known = new ExplanationContext(tracer, tracer.trace(state), fencingErrors);
      context = known;
    }
    return known;
  }

  @Override
  public List<StoppedResource> stoppedResources() {
    List<StoppedResource> known = stoppedResources;
    if (known == null) {
      known = findStoppedResources();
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
    StoppedResourceExplainer explainer = new StoppedResourceExplainer(context());
    return Stream.concat(
            unpromoted.stream()
                .flatMap(clone -> explainer.promotions().describeMissing(clone).stream()),
            stopped.stream()
                .map(primitive -> explainer.describe(primitive, explainer.explain(primitive))))
        .toList();
  }

  @Override
  public List<StoppedResource> stoppedPartsOf(String resource) {
    ExplanationContext known = context();
    StoppedResourceExplainer explainer = new StoppedResourceExplainer(known);
    return known.primitivesNamed(resource).stream()
        .filter(primitive -> !explainer.isActive(primitive))
        .map(primitive -> explainer.describe(primitive, explainer.explain(primitive)))
        .toList();
  }

  @Override
  public Stream<String> sentencesAbout(String name) {
    ExplanationContext known = context();
    StoppedResourceExplainer explainer = new StoppedResourceExplainer(known);
    return Stream.concat(
        known.primitivesNamed(name).stream()
            .filter(primitive -> !explainer.isActive(primitive))
            .flatMap(explainer::describeInBothWordings),
        explainBriefly(name).map(SubjectExplanation::sentence).stream());
  }

  @Override
  public DecisionExplanation withFencingErrors(Map<String, String> errors) {
    return errors.equals(fencingErrors)
        ? this
        : new OnDemandExplanation(decision, state, tracer, errors);
  }

  @Override
  public Optional<SubjectExplanation> explain(String name) {
    return explain(name, true);
  }

  @Override
  public Optional<SubjectExplanation> explainBriefly(String name) {
    return explain(name, false);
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
      return Optional.of(new ResourceExplainer(known).explain(name, primitives, withTrials));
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
        .filter(
            node ->
                node.online()
                    || node.uncleanReason() != null
                    || new PastEventWording(known).describeAbsence(name).isPresent())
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
