package dev.drover.simulator;

import dev.drover.explanation.WaitingService;
import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.fact.MoveCause;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.DecisionExplanation;
import dev.drover.model.plan.DefeatedRequest;
import dev.drover.model.plan.StoppedResource;
import dev.drover.model.plan.SubjectExplanation;
import dev.drover.model.plan.TimedWaits;
import dev.drover.model.status.ClusterMemory;
import dev.drover.simulator.cluster.PairObstacle;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Explains the last decision of a member that waits for an operator. The rules do not know of that
 * wait, and would say that a service starts now.
 */
public final class WaitingPairExplanation implements DecisionExplanation {
  private final DecisionExplanation byRules;
  private final ClusterAssessment assessment;
  private final PairObstacle obstacle;
  private final String partner;
  private final ClusterMemory memory;

  WaitingPairExplanation(
      DecisionExplanation byRules,
      ClusterAssessment assessment,
      PairObstacle obstacle,
      String partner,
      ClusterMemory memory) {
    this.byRules = byRules;
    this.assessment = assessment;
    this.obstacle = obstacle;
    this.partner = partner;
    this.memory = memory;
  }

  /** Returns what the rules alone say. */
  public DecisionExplanation byRules() {
    return byRules;
  }

  @Override
  public List<StoppedResource> stoppedResources() {
    return byRules.stoppedResources().stream().map(this::withWait).toList();
  }

  @Override
  public List<StoppedResource> stoppedPartsOf(String resource) {
    return byRules.stoppedPartsOf(resource).stream().map(this::withWait).toList();
  }

  @Override
  public Stream<String> sentencesAbout(String name) {
    return Stream.of(
            findAnswer(name).stream(),
            findWait(name).stream()
                .flatMap(part -> Stream.of(part, because(part, obstacle.sentence())))
                .map(StoppedResource::sentence),
            byRules.sentencesAbout(name))
        .flatMap(sentences -> sentences);
  }

  @Override
  public Optional<SubjectExplanation> explain(String name) {
    return byRules.explain(name).map(this::withWait);
  }

  @Override
  public Optional<SubjectExplanation> explainWithProof(String name) {
    return byRules.explainWithProof(name).map(this::withWait);
  }

  @Override
  public Optional<SubjectExplanation> explainBriefly(String name) {
    return byRules.explainBriefly(name).map(this::withWait);
  }

  @Override
  public DecisionExplanation withFencingErrors(Map<String, String> errors) {
    return new WaitingPairExplanation(
        byRules.withFencingErrors(errors), assessment, obstacle, partner, memory);
  }

  @Override
  public Set<String> primitivesBehind(String name) {
    return byRules.primitivesBehind(name);
  }

  @Override
  public List<DefeatedRequest> defeatedRequests() {
    return byRules.defeatedRequests();
  }

  @Override
  public Optional<IneffectiveMove> explainMove(
      String resource, String node, Score score, boolean isPromotion) {
    return byRules.explainMove(resource, node, score, isPromotion);
  }

  @Override
  public Optional<String> explainDeparture(String resource, Role role, String node) {
    return byRules.explainDeparture(resource, role, node);
  }

  @Override
  public Optional<String> explainAction(Action action) {
    return byRules.explainAction(action);
  }

  @Override
  public Optional<String> findWaitRule(TimedWaits.Wait wait) {
    return byRules.findWaitRule(wait);
  }

  @Override
  public DecisionExplanation inPlainWords(@Nullable Instant start, List<Decision> earlier) {
    return new WaitingPairExplanation(
        byRules.inPlainWords(start, earlier), assessment, obstacle, partner, memory);
  }

  private StoppedResource withWait(StoppedResource stopped) {
    return stopped.isStarting()
        ? new StoppedResource(
            stopped.resource(),
            stopped.name(),
            obstacle.describeWait(partner),
            false,
            stopped.lacksPromotion(),
            stopped.mayStillRun()
                || (!stopped.lacksPromotion() && ranOnPartner(stopped.resource())))
        : stopped;
  }

  private boolean ranOnPartner(String primitive) {
    ClusterMemory.Location last = memory.locations().get(primitive);
    return last != null
        && last.node().equals(partner)
        && (last.departure() == null || last.departure() == MoveCause.NODE_LOST);
  }

  private static StoppedResource because(StoppedResource stopped, String reason) {
    return new StoppedResource(
        stopped.resource(), stopped.name(), reason, false, stopped.lacksPromotion());
  }

  private SubjectExplanation withWait(SubjectExplanation explanation) {
    return findAnswer(explanation.subject())
        .map(answer -> explanation.withOnlySentence(answer, obstacle.toProblem(partner).remedy()))
        .orElse(explanation);
  }

  private Optional<String> findAnswer(String name) {
    return findWait(name)
        .map(part -> assessment.namesGroup(name) ? part.asMemberOf(name) : part)
        .map(StoppedResource::sentence)
        .or(() ->
            Optional.of(WaitingService.of(name, assessment))
                .filter(this::isInTrouble)
                .map(service -> service.describeWait(List.of(), obstacle.describeWait(partner))));
  }

  /** Clients may not reach a service that runs on a member without a network. */
  private boolean isInTrouble(WaitingService service) {
    return service.hasFailed() || (obstacle == PairObstacle.NO_REACH && service.isWanted());
  }

  /** Returns the part of a resource that only the wait keeps from starting or promoting. */
  private Optional<StoppedResource> findWait(String name) {
    Stream<StoppedResource> unpromoted =
        byRules.stoppedResources().stream()
            .filter(stopped -> stopped.lacksPromotion() && stopped.name().equals(name));
    return Stream.concat(unpromoted, byRules.stoppedPartsOf(name).stream())
        .filter(StoppedResource::isStarting)
        .findFirst()
        .map(this::withWait);
  }
}
