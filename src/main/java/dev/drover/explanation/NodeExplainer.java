package dev.drover.explanation;

import dev.drover.explanation.reason.Answer;
import dev.drover.explanation.reason.Answer.State;
import dev.drover.explanation.reason.Reason;
import dev.drover.explanation.reason.Reason.Between;
import dev.drover.explanation.reason.Reason.Condition;
import dev.drover.explanation.reason.Reason.Each;
import dev.drover.explanation.reason.Reason.Joint;
import dev.drover.explanation.reason.Reason.Link;
import dev.drover.explanation.reason.Reason.Pair;
import dev.drover.explanation.reason.Reason.Relation;
import dev.drover.explanation.reason.Reason.WasFenced;
import dev.drover.explanation.reason.Remedies;
import dev.drover.explanation.reason.Sentences;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.NodeAssessment.RecoveryWaitCondition;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.plan.StateReference;
import dev.drover.model.plan.SubjectExplanation;
import dev.drover.model.status.NodeState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Explains why a node is fenced, unavailable or empty, or which resources it runs. */
final class NodeExplainer {
  private static final int MAX_RESOURCES = 20;

  private final ExplanationContext context;

  NodeExplainer(ExplanationContext context) {
    this.context = context;
  }

  /**
   * The goal that a node can run resources.
   *
   * @param isUsable whether it already can, so that the goal is that it is given one
   */
  private record RunningNode(String id, boolean isUsable) implements Goal {
    @Override
    public boolean isReached(ExplanationContext context) {
      return context
          .node(id)
          .filter(context::isUsable)
          .filter(
              node -> !isUsable || new NodeExplainer(context).runningOn(node).findAny().isPresent())
          .isPresent();
    }

    @Override
    public Set<StateReference> findObstacles(ExplanationContext context) {
      return context
          .node(id)
          .map(node -> new NodeExplainer(context).findReason(node))
          .map(context.citations::referencesOf)
          .orElse(Set.of());
    }
  }

  /**
   * Explains a node.
   *
   * @param withTrials whether to find changes and causes, which takes further decisions
   */
  SubjectExplanation explain(NodeAssessment node, boolean withTrials) {
    Answer answer = answer(node);
    RunningNode goal = new RunningNode(node.id(), context.isUsable(node));
    Stream<String> resources =
        runningOn(node)
            .limit(MAX_RESOURCES)
            .map(primitive ->
                Sentences.about(
                    primitive.id(),
                    context.placements.explainWithPast(primitive, node.name()),
                    context.style));
    return new SubjectExplanation(
        node.name(),
        Sentences.first(answer, context.style),
        Sentences.inFull(answer, context.style).orElse(null),
        SubjectExplanation.Effect.RUN_RESOURCES,
        !withTrials || goal.isReached(context)
            ? List.of()
            : new RequiredChangeFinder(context, goal).find(),
        List.of(),
        Remedies.of(answer.reason()).toList(),
        List.of(),
        withTrials
            ? new CitationFilter(context)
                .filter(context.citations.trace(answer.reason(), context.style))
            : List.of(),
        Stream.concat(
                context
                    .past
                    .findFencing(node.name())
                    .map(fenced -> Sentences.result(fenced, context.style))
                    .stream(),
                resources)
            .toList(),
        List.of(),
        List.of());
  }

  /** Returns the present state of a node, with what it leaves out of the past. */
  Answer answer(NodeAssessment node) {
    Reason reason = findReason(node);
    Optional<WasFenced> fenced =
        context
            .past
            .findFencing(node.name())
            .filter(each -> context.past.isRecent(each.fencing().time()));
    if (node.leftRunningCondition() != RecoveryWaitCondition.NOTHING) {
      reason = new Pair(reason, Joint.EXPLAINED_BY, Condition.LEFT_WITH_SERVICES);
    } else if (node.uncleanReason() == null && node.online() && fenced.isPresent()) {
      reason = new Pair(reason, Joint.ASIDE, Link.RETURNED.to(node.name(), fenced.get()));
    } else if (node.uncleanReason() == null
        && !node.online()
        && context.past.findAbsence(node.name()).isEmpty()
        && context.reportOf(node).filter(NodeState::wentOffline).isPresent()) {
      reason = new Pair(reason, Joint.EXPLAINED_BY, Condition.SHUT_DOWN_OR_FENCED);
    }
    return Answer.of(node.name(), State.NODE, List.of(), reason);
  }

  private Reason findReason(NodeAssessment node) {
    return context.obstacles.findForAll(node).orElseGet(() -> listResources(node));
  }

  private Reason listResources(NodeAssessment node) {
    List<String> running = new ArrayList<>();
    List<String> coming = new ArrayList<>();
    runningOn(node)
        .forEach(each -> (each.activeOn().contains(node.name()) ? running : coming).add(each.id()));
    Reason present = new Between(Relation.RUN_BY, running, node.name());
    if (coming.isEmpty()) {
      return running.isEmpty() ? explainEmptyNode(node) : present;
    }
    Reason planned = new Between(Relation.NOT_YET_RUN_BY, coming, node.name());
    Reason future =
        context
            .fencing
            .findFailedUnfencing(node.name())
            .<Reason>map(failure -> new Pair(planned, Joint.EXPLAINED_BY, failure))
            .orElse(planned);
    return running.isEmpty() ? future : new Pair(present, Joint.ASIDE, future);
  }

  private Reason explainEmptyNode(NodeAssessment node) {
    Map<String, Reason> reasons = new LinkedHashMap<>();
    context
        .decision
        .assessment()
        .primitives()
        .filter(primitive -> !primitive.removed())
        .limit(MAX_RESOURCES)
        .forEach(primitive -> reasons.put(primitive.id(), explainAbsence(primitive, node)));
    return Link.EMPTY_NODE.to(
        node.name(), reasons.isEmpty() ? Condition.NO_RESOURCES : new Each(reasons));
  }

  private Reason explainAbsence(ResourceAssessment primitive, NodeAssessment node) {
    String id = primitive.id();
    return context
        .obstacles
        .find(id, node)
        .filter(reason ->
            context.isRunningSoon(primitive)
                || context.obstacles.findColocation(id, node).isEmpty())
        .map(reason -> Link.CANNOT_RUN.to(id, reason))
        .or(() ->
            context
                .placedNode(id)
                .filter(placed -> context.isRunningSoon(primitive))
                .map(placed -> Relation.PLACED_ON.of(id, placed)))
        .orElseGet(() -> Link.STOPPED.to(id, context.stopped.explain(primitive).reason()));
  }

  private Stream<ResourceAssessment> runningOn(NodeAssessment node) {
    return context
        .decision
        .assessment()
        .primitives()
        .filter(primitive ->
            context.isPlacedOn(primitive.id(), node.name()) && context.isRunningSoon(primitive));
  }
}
