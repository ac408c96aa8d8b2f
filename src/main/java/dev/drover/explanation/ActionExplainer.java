package dev.drover.explanation;

import dev.drover.explanation.reason.NodeScore;
import dev.drover.explanation.reason.Reason;
import dev.drover.explanation.reason.Reason.ChangeKind;
import dev.drover.explanation.reason.Reason.Condition;
import dev.drover.explanation.reason.Reason.Moved;
import dev.drover.explanation.reason.Reason.Relation;
import dev.drover.explanation.reason.Reason.Topic;
import dev.drover.explanation.reason.Sentences;
import dev.drover.model.ResourceKind;
import dev.drover.model.Role;
import dev.drover.model.fact.DeferredDisplacement;
import dev.drover.model.fact.MoveCause;
import dev.drover.model.fact.RunningAlternative;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.plan.SubjectExplanation.ScorePart;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.OperationRecord;
import dev.drover.model.task.Task;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Explains why an action happens: which change it is part of, and what has caused that. */
final class ActionExplainer {
  /** For this long, the return of a node counts as the cause of a start there. */
  private static final Duration JUST_NOW = Duration.ofMinutes(1);

  private final ExplanationContext context;

  ActionExplainer(ExplanationContext context) {
    this.context = context;
  }

  /** Returns the reason; empty for an action that changes no role and no node. */
  Optional<Reason> explain(Action action) {
    String node = action.node();
    String resource = action.resource();
    if (node == null) {
      return Optional.empty();
    }
    return resource == null
        ? context.nodeNamed(node).flatMap(target -> explain(action, target))
        : context.primitivesNamed(resource).stream()
            .findFirst()
            .flatMap(primitive -> explain(action.task().known(), primitive, node));
  }

  private Optional<Reason> explain(Action action, NodeAssessment node) {
    if (action.task() == Task.SHUT_DOWN) {
      return Optional.of(Topic.SHUTTING_DOWN.of(node.name()));
    }
    if (action.task() != Task.FENCE) {
      return Optional.empty();
    }
    Optional<Reason> cause =
        context.isFenced(node)
            ? Optional.of(context.fencing.findCause(node))
            : Optional.ofNullable(action.reason())
                .map(text -> new Reason.Reported(node.name(), text));
    return cause.map(found -> ChangeKind.ENDS.of(node.name(), found));
  }

  private Optional<Reason> explain(Task task, ResourceAssessment primitive, String node) {
    return switch (task) {
      case START, MIGRATE_FROM -> Optional.of(explainStart(primitive, node));
      case STOP, MIGRATE_TO -> Optional.of(explainStop(primitive, node));
      case PROMOTE ->
          findPromotion(primitive, node).map(choice -> explainPromotion(primitive, node, choice));
      case DEMOTE -> Optional.of(explainDemotion(primitive, node));
      default -> primitive.removed() ? Optional.of(Condition.REMOVED) : Optional.empty();
    };
  }

  private Reason explainStart(ResourceAssessment primitive, String node) {
    if (primitive.activeOn().contains(node) && !isMigrating(primitive)) {
      return ChangeKind.RESTARTS.of(node, explainDeparture(primitive, Role.STARTED, node));
    }
    String source =
        primitive.activeOn().stream().filter(other -> !other.equals(node)).findFirst().orElse(null);
    if (source != null) {
      return ChangeKind.MOVES_FROM.of(source, explainMove(primitive, source, node));
    }
    ResourceAssessment root = context.outermost(primitive);
    Optional<Moved> departure = context.past.findDeparture(primitive, Role.STARTED);
    return findWaitingResource(primitive, node)
        .or(() -> departure.flatMap(left -> explainArrival(primitive, left, node)))
        .or(() ->
            findLastFailure(primitive, node, departure.orElse(null))
                .map(failure -> ChangeKind.RESTARTS.of(node, failure)))
        .orElseGet(() ->
            root.kind() == ResourceKind.CLONE
                ? Topic.LACKS_INSTANCE.of(root.id())
                : ChangeKind.STARTS.of(node, explainPlace(primitive, node)));
  }

  /** During a live migration, a primitive is active on both nodes. */
  private boolean isMigrating(ResourceAssessment primitive) {
    return context.findAction(primitive.id(), Task.MIGRATE_FROM).isPresent();
  }

  /** Explains the start of a primitive that an earlier transition has taken off its node. */
  private Optional<Reason> explainArrival(ResourceAssessment primitive, Moved left, String node) {
    String source = left.move().source();
    Reason event = left.event();
    if (event != null && !source.equals(node) && left.move().cause() != MoveCause.OPERATOR) {
      return Optional.of(ChangeKind.MOVES_FROM.of(source, event));
    }
    if (hasJustReturned(primitive, source, node)) {
      return Optional.of(ChangeKind.RESUMES.of(node, Topic.HAS_RETURNED.of(node)));
    }
    if (source.equals(node) && left.move().cause() == MoveCause.STANDBY) {
      return Optional.of(ChangeKind.RESUMES.of(node, Topic.LEFT_STANDBY.of(node)));
    }
    return source.equals(node)
        ? Optional.empty()
        : Optional.of(ChangeKind.MOVES_FROM.of(source, explainMove(primitive, source, node)));
  }

  private boolean hasJustReturned(ResourceAssessment primitive, String source, String node) {
    long joined =
        context
            .nodeNamed(node)
            .flatMap(context::reportOf)
            .map(report -> report.get(NodeFlag.JOINED_AT, 0L))
            .orElse(0L);
    long stopped =
        findLastOperation(primitive, source, each -> each.operation() == Task.STOP)
            .map(stop -> stop.lastChange() * 1000)
            .orElse(0L);
    return joined > stopped && joined > context.trace.now().minus(JUST_NOW).toEpochMilli();
  }

  /**
   * Returns the failure since which a primitive has not started on a node. A stop replaces the
   * record of a start, so only the cause of the departure shows that a failed monitor was repaired.
   */
  private Optional<Reason> findLastFailure(
      ResourceAssessment primitive, String node, @Nullable Moved departure) {
    boolean hasLeftHealthy = departure != null && departure.move().cause() != MoveCause.FAILURE;
    return findLastOperation(primitive, node, FactExplainer::isFailure)
        .filter(failed -> failed.intervalMs() == 0 || !hasLeftHealthy)
        .filter(failed ->
            findLastOperation(
                    primitive,
                    node,
                    each -> each.operation() == Task.START && each.callId() > failed.callId())
                .isEmpty())
        .flatMap(failed -> context.nodeNamed(node))
        .flatMap(found -> context.facts.findFailure(primitive.id(), found.id()));
  }

  private Optional<OperationRecord> findLastOperation(
      ResourceAssessment primitive, String node, Predicate<OperationRecord> test) {
    return context
        .nodeNamed(node)
        .flatMap(found -> context.findLastOperation(primitive.id(), found.id(), test));
  }

  private Reason explainStop(ResourceAssessment primitive, String node) {
    if (new ResourceExplainer(context, primitive.id()).isExtraCopy(node)) {
      return Condition.EXTRA_COPY;
    }
    if (!primitive.activeOn().contains(node)) {
      return Condition.MAY_BE_ACTIVE;
    }
    String next = context.placedNode(primitive.id()).orElse(null);
    if (next != null
        && !next.equals(node)
        && (isMigrating(primitive) || !primitive.activeOn().contains(next))) {
      return ChangeKind.MOVES_TO.of(next, explainMove(primitive, node, next));
    }
    ChangeKind kind =
        node.equals(next) && context.findAction(primitive.id(), Task.START).isPresent()
            ? ChangeKind.RESTARTS
            : ChangeKind.ENDS;
    Optional<Reason> shortage =
        kind == ChangeKind.ENDS
            ? context
                .stopped
                .explain(primitive)
                .reason()
                .find(Reason.TooFewInstances.class)
                .map(Reason.class::cast)
            : Optional.empty();
    return shortage.orElseGet(() -> kind.of(node, explainDeparture(primitive, Role.STARTED, node)));
  }

  /** A primitive's own failure stops it, whatever keeps it from starting again. */
  private Reason explainDeparture(ResourceAssessment primitive, Role role, String node) {
    Reason reason = new ResourceExplainer(context, primitive.id()).explainDeparture(role, node);
    return context
        .active
        .findFailure(primitive)
        .filter(failure -> failure.node().equals(node) && reason.find(Reason.Via.class).isPresent())
        .map(Reason.class::cast)
        .orElseGet(() -> context.relatedRules.addTo(reason));
  }

  private Reason explainMove(ResourceAssessment primitive, String source, String target) {
    return findLoss(primitive, source)
        .or(() -> findWaitingResource(primitive, target))
        .or(() -> findFailedInstance(primitive, source))
        .orElseGet(() ->
            context.relatedRules.addTo(
                ResourceExplainer.selectFor(
                    source, context.placements.explain(primitive, target))));
  }

  private Optional<Reason> findLoss(ResourceAssessment primitive, String node) {
    return primitive.activeOn().contains(node) && !context.onlineNodes.contains(node)
        ? Optional.of(Topic.WAS_LOST.of(node))
        : Optional.empty();
  }

  private Reason explainPlace(ResourceAssessment primitive, String node) {
    return context.relatedRules.addTo(context.placements.explain(primitive, node));
  }

  /**
   * Finds a resource that leaves its node to a primitive while it waits, as a signer does to its
   * follower.
   */
  private Optional<Reason> findWaitingResource(ResourceAssessment primitive, String node) {
    Set<String> names = context.namesInConstraints(primitive.id());
    return context.conclusions.facts(DeferredDisplacement.class).stream()
        .filter(wait -> names.contains(wait.other()) && context.nodeName(wait.node()).equals(node))
        .findFirst()
        .map(wait -> Relation.NEEDED_DURING_WAIT.of(node, wait.resource()));
  }

  /** Finds the failed instance of a clone that a primitive leaves for a running one. */
  private Optional<Reason> findFailedInstance(ResourceAssessment primitive, String node) {
    Set<String> names = context.namesInConstraints(primitive.id());
    return context.conclusions.facts(RunningAlternative.class).stream()
        .filter(each ->
            names.contains(each.service()) && context.nodeName(each.failedOn()).equals(node))
        .findFirst()
        .map(each -> Relation.FAILED_ON.of(each.primitive(), node));
  }

  private Optional<Reason> findPromotion(ResourceAssessment primitive, String node) {
    return context
        .findPromotableClone(primitive.id())
        .flatMap(clone ->
            context
                .nodeNamed(node)
                .flatMap(found -> context.promotions.explainChoice(clone, found)));
  }

  private Reason explainPromotion(ResourceAssessment primitive, String node, Reason choice) {
    if (primitive.roles().get(node) == Role.PROMOTED) {
      return explainDemotion(primitive, node);
    }
    for (ResourceAssessment other : context.primitivesNamed(primitive.baseName())) {
      if (other.role() == Role.PROMOTED
          && !other.activeOn().isEmpty()
          && (!context.isPromotedNext(other.id()) || other.equals(primitive))) {
        String source = other.activeOn().get(0);
        return ChangeKind.ROLE_MOVES_FROM.of(
            source,
            context.past.findTrigger(other).orElse(ResourceExplainer.selectFor(source, choice)));
      }
    }
    return context
        .past
        .findDeparture(primitive, Role.PROMOTED)
        .filter(left -> !left.move().source().equals(node))
        .map(left ->
            ChangeKind.ROLE_MOVES_FROM.of(
                left.move().source(),
                Objects.requireNonNullElse(
                    left.event(), ResourceExplainer.selectFor(left.move().source(), choice))))
        .orElse(ChangeKind.IS_PROMOTED.of(node, choice));
  }

  private Reason explainDemotion(ResourceAssessment primitive, String node) {
    Optional<Reason> trigger = context.past.findTrigger(primitive);
    for (ResourceAssessment other : context.primitivesNamed(primitive.baseName())) {
      String next =
          context.placedNode(other.id()).filter(placed -> !placed.equals(node)).orElse(null);
      if (next != null
          && context.isPromotedNext(other.id())
          && other.roles().get(next) != Role.PROMOTED) {
        Optional<Reason> cause =
            trigger.or(() ->
                findPromotion(other, next)
                    .map(choice -> ResourceExplainer.selectFor(node, choice)));
        if (cause.isPresent()) {
          return ChangeKind.ROLE_MOVES_TO.of(next, cause.get());
        }
      }
    }
    return ChangeKind.ENDS.of(
        node, trigger.orElseGet(() -> explainDeparture(primitive, Role.PROMOTED, node)));
  }

  /**
   * Returns the rules and the parts of scores that draw a primitive towards the result of an
   * action.
   */
  Stream<String> findScoresInFavour(Action action) {
    Task task = action.task().known();
    boolean isLeaving = task == Task.STOP || task == Task.DEMOTE || task == Task.MIGRATE_TO;
    return Stream.ofNullable(action.resource())
        .flatMap(resource -> context.primitivesNamed(resource).stream())
        .flatMap(primitive -> scoresOf(primitive, task))
        .flatMap(score -> {
          boolean needsPositive = score.node().equals(action.node()) != isLeaving;
          List<ScorePart> rows = Sentences.rows(score, List.of(), context.style);
          return IntStream.range(0, rows.size())
              .filter(i ->
                  needsPositive
                      ? rows.get(i).score().isPositive()
                      : rows.get(i).score().isNegative())
              .boxed()
              .flatMap(i -> textsOf(rows.get(i), score.parts().get(i)));
        });
  }

  private Stream<NodeScore> scoresOf(ResourceAssessment primitive, Task task) {
    Stream<NodeScore> ofPromotion =
        context
            .findPromotableClone(primitive.id())
            .filter(clone -> task == Task.PROMOTE || task == Task.DEMOTE)
            .stream()
            .flatMap(clone -> context.promotions.candidates(clone).stream())
            .map(context.scores::promotionScore);
    Stream<NodeScore> ofPlace =
        Stream.of(primitive, context.placements.findChooser(primitive))
            .distinct()
            .flatMap(scored ->
                context.nodesFor(scored).stream()
                    .map(node -> context.scores.placementScore(scored, node)));
    return Stream.concat(ofPromotion, ofPlace);
  }

  private Stream<String> textsOf(ScorePart row, NodeScore.Part part) {
    return Stream.concat(
        Stream.of(row.name(), row.description()),
        part.facts().stream()
            .flatMap(fact -> context.conclusions.conclusionsOf(fact).stream())
            .map(conclusion -> context.citations.cite(conclusion, List.of()).text()));
  }
}
