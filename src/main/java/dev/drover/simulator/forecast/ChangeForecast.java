package dev.drover.simulator.forecast;

import dev.drover.model.Role;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.DecisionExplanation;
import dev.drover.model.plan.DefeatedRequest;
import dev.drover.model.plan.PlannedChange;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.plan.SubjectExplanation;
import dev.drover.simulator.signer.HandoverRival;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The forecast for a command.
 *
 * @param before the decision without the change; null if the rules fail there
 * @param expected ends at a handover whose block does not arrive
 * @param complete also has what follows such a handover when the chain resumes
 * @param explanation that of the last decision with the change
 * @param rivals the other nodes to which signers may go
 * @param afterScores what follows if the agents of new instances set equal promotion scores
 */
public record ChangeForecast(
    @Nullable Decision before,
    Forecast expected,
    Forecast complete,
    DecisionExplanation explanation,
    List<HandoverRival> rivals,
    List<PlannedChange> afterScores) {
  private static final int MAX_EXPLANATIONS = 10;

  /** Returns the requests that the change makes, and that holds prevent. */
  public List<DefeatedRequest> newDefeats() {
    List<DefeatedRequest> all = explanation.defeatedRequests();
    if (all.isEmpty() || before == null) {
      return all;
    }
    List<DefeatedRequest> known = before.explanation().defeatedRequests();
    return all.stream().filter(each -> !each.isAmong(known)).toList();
  }

  /** Returns the promoted primitives whose agents choose anew, because all instances restart. */
  public List<String> findRescored() {
    return new AwaitedScores(complete).findRescored();
  }

  /** Returns a node that the forecast fences at once, although the cluster has not managed to. */
  public Optional<String> findPendingFencing() {
    return Stream.ofNullable(before)
        .flatMap(decision -> decision.assessment().uncleanNodes().stream())
        .filter(expected.fencedNodes()::contains)
        .findFirst();
  }

  /** Returns why the resources that the change enables do not start, as sentences. */
  public List<String> explainIneffectiveEnabling() {
    Set<String> stopped =
        Stream.ofNullable(before)
            .flatMap(decision -> decision.assessment().primitives())
            .filter(each -> each.targetRole() == Role.STOPPED)
            .map(ResourceAssessment::baseName)
            .collect(Collectors.toCollection(LinkedHashSet::new));
    stopped.retainAll(complete.roles().keySet());
    complete.finalView().stream()
        .flatMap(view -> view.assessment().primitives())
        .filter(each ->
            each.removed() || each.targetRole() == Role.STOPPED || !each.activeOn().isEmpty())
        .forEach(each -> stopped.remove(each.baseName()));
    return stopped.stream()
        .limit(MAX_EXPLANATIONS)
        .flatMap(name -> explanation.explainBriefly(name).stream())
        .map(SubjectExplanation::sentence)
        .distinct()
        .toList();
  }
}
