package dev.drover.verification;

import dev.drover.model.AgentId;
import dev.drover.model.config.Secrets;
import dev.drover.model.fact.MissingAgent;
import dev.drover.model.fact.ParameterMistake;
import dev.drover.model.fact.Voters;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Holds what agents, nodes and site files tell about a cluster.
 *
 * @param facts the facts for the checks
 * @param unchecked a line for each thing that could not be found out
 * @param isPrivate whether an agent declares a parameter as private
 */
public record Observations(
    List<Object> facts, List<String> unchecked, BiPredicate<AgentId, String> isPrivate) {
  /** Nothing is known but the cluster state. */
  public static final Observations NONE =
      new Observations(List.of(), List.of("agents and units"), Secrets.WITHOUT_METADATA);

  /** Returns the machines that vote according to a site file; null if none was read. */
  @Nullable Voters voters() {
    return facts.stream()
        .filter(Voters.class::isInstance)
        .map(Voters.class::cast)
        .findFirst()
        .orElse(null);
  }

  /**
   * Returns the missing agents and wrong parameters that were not observed before a change. Without
   * any, no built-in check blocks the change, so the rules need not run.
   */
  public Optional<Observations> mistakesSince(Observations before) {
    List<Object> added = new ArrayList<>(facts);
    added.removeIf(fact -> !(fact instanceof MissingAgent || fact instanceof ParameterMistake));
    added.removeAll(Set.copyOf(before.facts));
    return added.isEmpty()
        ? Optional.empty()
        : Optional.of(new Observations(added, unchecked, isPrivate));
  }
}
