package dev.drover.explanation;

import dev.drover.explanation.reason.Answer;
import dev.drover.explanation.reason.Answer.State;
import dev.drover.explanation.reason.Reason;
import dev.drover.explanation.reason.Reason.Condition;
import dev.drover.explanation.reason.Reason.Joint;
import dev.drover.explanation.reason.Reason.Moved;
import dev.drover.explanation.reason.Reason.Topic;
import dev.drover.explanation.reason.Relevance;
import dev.drover.model.NodeKind;
import dev.drover.model.Role;
import dev.drover.model.fact.MoveCause;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.ResourceAssessment;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds the event that began an outage, if the reason why it lasts does not name that. */
final class OutageStartFinder {
  private static final Map<State, Role> MISSING_ROLES =
      Map.of(
          State.STOPPED, Role.STARTED,
          State.STARTING, Role.STARTED,
          State.NOT_PROMOTED, Role.PROMOTED,
          State.NOT_PROMOTED_YET, Role.PROMOTED);

  /** An operator wants these outages, whatever has happened before. */
  private static final Set<Reason> INTENDED =
      Set.of(Condition.DISABLED, Condition.PROMOTION_DISABLED, Condition.REMOVED);

  private final ExplanationContext context;

  OutageStartFinder(ExplanationContext context) {
    this.context = context;
  }

  /** Returns an answer about a primitive with the event; the same answer if it needs none. */
  Answer addTo(Answer answer, ResourceAssessment primitive) {
    Role role = MISSING_ROLES.get(answer.state());
    Reason reason = answer.reason();
    if (role == null
        || !isWaiting(answer)
        || Relevance.namesEvent(reason)
        || reason.all().anyMatch(INTENDED::contains)) {
      return answer;
    }
    return explainLostQuorum(reason)
        .or(() ->
            context
                .past
                .findDeparture(primitive, role)
                .filter(left -> left.move().cause() != MoveCause.OPERATOR)
                .map(Moved::event)
                .map(event -> new Reason.DownAfter(reason, event)))
        .map(answer::because)
        .orElse(answer);
  }

  private static boolean isWaiting(Answer answer) {
    return answer.needsChange()
        || answer
            .reason()
            .all()
            .anyMatch(each -> each instanceof Reason.AwaitsBlock || each instanceof Reason.OwnRule);
  }

  private Optional<Reason> explainLostQuorum(Reason reason) {
    List<String> missing =
        context.decision.assessment().nodes().stream()
            .filter(node -> node.kind() == NodeKind.MEMBER && !node.online())
            .map(NodeAssessment::name)
            .toList();
    return missing.isEmpty() || reason.all().noneMatch(Condition.NO_QUORUM::equals)
        ? Optional.empty()
        : Optional.of(
            new Reason.Pair(reason, Joint.BECAUSE, new Reason.About(Topic.OFFLINE, missing)));
  }
}
