package dev.drover.scheduler.explanation;

import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.config.LocationConstraint;
import dev.drover.model.fact.Colocation;
import dev.drover.model.fact.DefaultNodeScore;
import dev.drover.model.fact.InMaintenance;
import dev.drover.model.fact.LocationPreference;
import dev.drover.model.fact.NodeCapacity;
import dev.drover.model.fact.NodePending;
import dev.drover.model.fact.OccupiesNode;
import dev.drover.model.fact.SeparatedFromNode;
import dev.drover.model.fact.ShutdownRequested;
import dev.drover.model.fact.Standby;
import dev.drover.model.fact.Unclean;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.StateReference;
import dev.drover.model.plan.StateReference.Kind;
import dev.drover.rules.Conclusion;
import dev.drover.scheduler.placement.ScoreHistory.CapacityShortage;
import dev.drover.scheduler.placement.ScoreHistory.InstanceLimit;
import dev.drover.scheduler.placement.ScoreHistory.ScoreChange;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds out why a resource cannot run on a node. */
final class NodeObstacleFinder {
  private final ExplanationContext context;

  NodeObstacleFinder(ExplanationContext context) {
    this.context = context;
  }

  /** Returns why a node can run nothing; empty if it can. */
  Optional<Reason> findForAll(NodeAssessment node) {
    if (context.isUsable(node)) {
      return Optional.empty();
    }
    String state =
        node.pending()
            ? "has not joined the cluster yet"
            : node.uncleanReason() != null
                ? "has to be fenced, because " + node.uncleanReason()
                : !node.online()
                    ? "is offline"
                    : node.standbyOnFail()
                        ? "is in standby after a failure"
                        : node.standby()
                            ? "is in standby"
                            : node.maintenance()
                                ? "is in maintenance"
                                : node.shutdown() ? "is shutting down" : "is not connected";
    List<Object> facts =
        Stream.of(
                factsOn(Standby.class, Standby::node, node),
                factsOn(InMaintenance.class, InMaintenance::node, node),
                factsOn(NodePending.class, NodePending::node, node),
                factsOn(Unclean.class, Unclean::node, node),
                factsOn(ShutdownRequested.class, ShutdownRequested::node, node))
            .flatMap(found -> found)
            .toList();
    List<StateReference> references =
        node.online() ? List.of() : List.of(new StateReference(Kind.NODE, node.name(), ""));
    return Optional.of(new Reason(node.name() + " " + state, facts, references, List.of()));
  }

  private <T> Stream<Object> factsOn(
      Class<T> type, Function<T, String> nodeOf, NodeAssessment node) {
    return context.conclusions.factsAbout(node.id(), type, nodeOf).stream().map(fact -> fact);
  }

  /**
   * Returns why a primitive cannot run on a node; empty if it can. A ban comes first, because it
   * would still be there if the node became available.
   */
  Optional<Reason> find(String primitive, NodeAssessment node) {
    return findBan(primitive, node)
        .map(ScoreChange::cause)
        .filter(cause -> !(cause instanceof Colocation || cause instanceof InstanceLimit))
        .map(cause -> describe(primitive, node, cause))
        .or(() -> findForAll(node))
        .or(() -> findByScore(primitive, node));
  }

  /** Returns the colocation that keeps a primitive away from a node; empty if none does. */
  Optional<Colocation> findColocation(String primitive, NodeAssessment node) {
    return findBan(primitive, node)
        .map(ScoreChange::cause)
        .filter(Colocation.class::isInstance)
        .map(Colocation.class::cast);
  }

  private Optional<Reason> findByScore(String primitive, NodeAssessment node) {
    if (context.trace.scores().isAllowed(primitive, node.id())) {
      return Optional.empty();
    }
    Optional<Score> total = context.trace.scores().total(primitive, node.id());
    Optional<ScoreChange> ban = findBan(primitive, node);
    if (ban.isPresent()) {
      return Optional.of(describe(primitive, node, ban.get().cause()));
    }
    if (total.isPresent()) {
      List<Object> facts =
          context.trace.scores().changes(primitive).stream()
              .filter(change -> change.node().equals(node.id()) && change.score().isNegative())
              .map(ScoreChange::cause)
              .toList();
      return Optional.of(
          new Reason(
              "its score for %s is %s".formatted(node.name(), total.get()),
              facts,
              List.of(),
              List.of()));
    }
    return context.withAncestors(primitive).stream()
        .flatMap(
            id ->
                context
                    .conclusions
                    .factsAbout(id, DefaultNodeScore.class, DefaultNodeScore::resource)
                    .stream())
        .findFirst()
        .map(
            score ->
                Reason.of(
                    "no constraint allows it on %s (%s)"
                        .formatted(node.name(), context.wording.describe(score)),
                    score));
  }

  /** Returns the first change that made the score of a node minus infinity. */
  private Optional<ScoreChange> findBan(String primitive, NodeAssessment node) {
    return context.trace.scores().changes(primitive).stream()
        .filter(change -> change.node().equals(node.id()) && change.score().isMinusInfinity())
        .findFirst();
  }

  private Reason describe(String primitive, NodeAssessment node, Object cause) {
    if (cause instanceof Colocation colocation) {
      return describeColocation(primitive, node, colocation);
    } else if (cause instanceof SeparatedFromNode separation) {
      return Reason.of(
          "it cannot share a node with %s, which runs on %s"
              .formatted(occupantOf(separation), node.name()),
          cause);
    } else if (cause instanceof CapacityShortage shortage) {
      return describeShortage(node, shortage);
    } else if (cause instanceof InstanceLimit limit) {
      return Reason.of(
          "no more instances of %s may run on %s".formatted(limit.collective(), node.name()));
    }
    return findConstraint(cause)
        .map(
            constraint ->
                Reason.of(
                    LocationConstraint.isMadeByCommand(constraint.id())
                        ? "it is banned from %s by a command".formatted(node.name())
                        : "the constraint `%s` bans it from %s"
                            .formatted(constraint.id(), node.name()),
                    cause))
        .orElseGet(() -> Reason.of(context.wording.describeBan(cause, node.name()), cause));
  }

  private Reason describeShortage(NodeAssessment node, CapacityShortage shortage) {
    Map<String, Integer> missingAmounts = shortage.missingAmounts();
    List<Object> limits =
        context.conclusions.factsAbout(node.id(), NodeCapacity.class, NodeCapacity::node).stream()
            .filter(limit -> missingAmounts.containsKey(limit.name()))
            .<Object>map(limit -> limit)
            .toList();
    String missing =
        missingAmounts.entrySet().stream()
            .map(amount -> amount.getValue() + " " + amount.getKey())
            .collect(Collectors.joining(" and "));
    String text =
        missingAmounts.keySet().equals(Set.of(NodeCapacity.SERVICES))
            ? "%s has insufficient capacity (service limit)".formatted(node.name())
            : "%s lacks capacity (%s)".formatted(node.name(), missing);
    return new Reason(text, limits, List.of(), List.of());
  }

  private String occupantOf(SeparatedFromNode separation) {
    return context.conclusions.conclusionsOf(separation).stream()
        .map(Conclusion::sources)
        .flatMap(List::stream)
        .filter(OccupiesNode.class::isInstance)
        .map(source -> ((OccupiesNode) source).resource())
        .findFirst()
        .orElse("another resource");
  }

  private Optional<LocationPreference> findConstraint(Object cause) {
    return context.conclusions.conclusionsOf(cause).stream()
        .map(Conclusion::sources)
        .flatMap(List::stream)
        .filter(LocationPreference.class::isInstance)
        .map(LocationPreference.class::cast)
        .findFirst();
  }

  private Reason describeColocation(String primitive, NodeAssessment node, Colocation colocation) {
    boolean follows = context.namesInConstraints(primitive).contains(colocation.dependent());
    String name = follows ? colocation.primary() : colocation.dependent();
    boolean isPromoted =
        (follows ? colocation.primaryRole() : colocation.dependentRole()) == Role.PROMOTED;
    String other = (isPromoted ? "the promoted instance of " : "") + name;
    List<String> otherNodes =
        context.primitivesNamed(name).stream()
            .filter(part -> !isPromoted || context.isPromotedNext(part.id()))
            .flatMap(part -> context.placedNode(part.id()).stream())
            .distinct()
            .toList();
    String text =
        colocation.score().isNegative()
            ? "it cannot share a node with %s, which runs on %s".formatted(other, node.name())
            : otherNodes.isEmpty()
                ? "%s, which must be on the same node, does not run".formatted(other)
                : "%s, which must be on the same node, is on %s"
                    .formatted(other, Reason.joinNames(otherNodes));
    return new Reason(text, List.of(), referencesTo(colocation), List.of());
  }

  /** Groups are colocated without a constraint. */
  static List<StateReference> referencesTo(Colocation colocation) {
    return colocation.id().startsWith("#")
        ? List.of()
        : List.of(new StateReference(Kind.CONSTRAINT, colocation.dependent(), colocation.id()));
  }
}
