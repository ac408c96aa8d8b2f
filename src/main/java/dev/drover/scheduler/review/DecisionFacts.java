package dev.drover.scheduler.review;

import dev.drover.model.fact.FailureResponse;
import dev.drover.model.status.ClusterState;
import dev.drover.rules.Conclusion;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The facts of one decision, with their origins.
 *
 * @param conclusions which rule concluded each fact, and from what
 * @param fallbacks the responses that Drover has added, because no rule concluded one
 * @param lateFacts see {@link LateConclusions}
 */
public record DecisionFacts(
    ClusterState state,
    Instant time,
    List<Object> facts,
    List<Conclusion> conclusions,
    List<FailureResponse> fallbacks,
    Set<Object> lateFacts,
    List<RuleGap> gaps) {
  /** Returns the facts of a class, in no particular order. */
  public <T> List<T> ofType(Class<T> type) {
    return facts.stream().filter(type::isInstance).map(type::cast).toList();
  }

  /** Returns the conclusions of a fact; none if Drover has inserted it. */
  public List<Conclusion> conclusionsOf(Object fact) {
    return conclusions.stream().filter(each -> each.fact().equals(fact)).toList();
  }

  /** Returns the same decision with other facts, and with further conclusions. */
  public DecisionFacts withFacts(List<Object> others, List<Conclusion> added) {
    List<Conclusion> all = Stream.concat(conclusions.stream(), added.stream()).toList();
    return new DecisionFacts(state, time, others, all, fallbacks, lateFacts, gaps);
  }
}
