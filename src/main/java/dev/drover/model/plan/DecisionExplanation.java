package dev.drover.model.plan;

import dev.drover.model.Role;
import dev.drover.model.Score;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Explains a decision. Nothing is computed before somebody asks. */
public interface DecisionExplanation {
  /** The explanation of a decision that no rules made. */
  DecisionExplanation NONE = new DecisionExplanation() {};

  /**
   * Returns why primitives do not run that should, in the order of the configuration. Of a
   * primitive in a clone, the result contains one instance if none is active. The result also
   * contains each running clone that lacks a promoted instance.
   */
  default List<StoppedResource> stoppedResources() {
    return List.of();
  }

  /**
   * Returns why primitives do not run, also if nobody wants them to run.
   *
   * @param resource the name of a primitive, group, clone, bundle or instance
   */
  default List<StoppedResource> stoppedPartsOf(String resource) {
    return List.of();
  }

  /**
   * Returns the sentences in which expectations look for a reason: the first one about a resource
   * or node, and those for each of its primitives that does not run.
   */
  default Stream<String> sentencesAbout(String name) {
    return Stream.empty();
  }

  /**
   * Returns an explanation that also quotes why fencing fails, which no decision knows.
   *
   * @param errors the error of the latest attempt, by the name of the node
   */
  default DecisionExplanation withFencingErrors(Map<String, String> errors) {
    return this;
  }

  /**
   * Explains why a resource or node is as it is.
   *
   * @param name the name of a primitive, group, clone, bundle, instance or node
   * @return empty if nothing has this name
   */
  default Optional<SubjectExplanation> explain(String name) {
    return Optional.empty();
  }

  /** Explains the same, and adds the {@link SubjectExplanation#proof}, which takes longer. */
  default Optional<SubjectExplanation> explainWithProof(String name) {
    return Optional.empty();
  }

  /** Explains the same in much less time. The result contains neither changes nor causes. */
  default Optional<SubjectExplanation> explainBriefly(String name) {
    return Optional.empty();
  }

  /**
   * Explains why a move or ban has no effect.
   *
   * @param isPromotion whether the score applies only to the promoted role
   * @return empty if it has the intended effect
   */
  default Optional<IneffectiveMove> explainMove(
      String resource, String node, Score score, boolean isPromotion) {
    return Optional.empty();
  }

  /**
   * Returns why this decision takes a primitive or its promoted role off a node, or restarts it
   * there, in words that can be remembered, such as {@code because of the rule "…"}.
   */
  default Optional<String> explainDeparture(String resource, Role role, String node) {
    return Optional.empty();
  }

  /** Returns the primitives of a resource, and the others whose failures explain its state. */
  default Set<String> primitivesBehind(String name) {
    return Set.of();
  }

  /** Returns what operators have asked for, and holds prevent. */
  default List<DefeatedRequest> defeatedRequests() {
    return List.of();
  }

  /** Returns in a few words why an action changes the role or the node of a primitive. */
  default Optional<String> explainAction(Action action) {
    return Optional.empty();
  }

  /**
   * Returns this explanation with the clock of a scenario, and with what earlier decisions add.
   *
   * @param start the time from which a scenario counts; null to show dates
   * @param earlier the decisions that are known to have led to this one, oldest first
   */
  default DecisionExplanation inPlainWords(@Nullable Instant start, List<Decision> earlier) {
    return this;
  }

  /** Returns why a node has to be fenced, for a sentence that has named it. */
  default Optional<String> explainFencing(NodeAssessment node) {
    return Optional.empty();
  }

  /** Returns the rules and the parts of scores that speak for an action. */
  default Stream<String> scoresInFavourOf(Action action) {
    return Stream.empty();
  }

  /** Returns the rule that has concluded a wait. */
  default Optional<String> findWaitRule(TimedWaits.Wait wait) {
    return Optional.empty();
  }

  /** Returns the user's rule that puts a node in standby. */
  default Optional<String> findStandbyRule(String node) {
    return Optional.empty();
  }

  /** Returns the user's rule that puts a node in maintenance. */
  default Optional<String> findMaintenanceRule(String node) {
    return Optional.empty();
  }

  /** The reason why a move or ban has no effect, and the parts of the cluster state behind it. */
  record IneffectiveMove(String sentence, List<StateReference> references) {}
}
