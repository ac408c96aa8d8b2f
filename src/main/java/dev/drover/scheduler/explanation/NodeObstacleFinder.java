package dev.drover.scheduler.explanation;

import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.config.LocationConstraint;
import dev.drover.model.fact.Colocation;
import dev.drover.model.fact.DefaultNodeScore;
import dev.drover.model.fact.HistorySummary;
import dev.drover.model.fact.InMaintenance;
import dev.drover.model.fact.NodeCapacity;
import dev.drover.model.fact.NodePending;
import dev.drover.model.fact.OccupiesNode;
import dev.drover.model.fact.OnFail;
import dev.drover.model.fact.SeparatedFromNode;
import dev.drover.model.fact.ShutdownRequested;
import dev.drover.model.fact.Standby;
import dev.drover.model.fact.Unclean;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.StateReference;
import dev.drover.model.plan.StateReference.Kind;
import dev.drover.model.status.ResourceHistory;
import dev.drover.scheduler.explanation.LocationWording.AppliedLocation;
import dev.drover.scheduler.placement.ScoreHistory.CapacityShortage;
import dev.drover.scheduler.placement.ScoreHistory.InstanceLimit;
import dev.drover.scheduler.placement.ScoreHistory.ScoreTerm;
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
    if (!node.pending() && node.uncleanReason() != null) {
      return Optional.of(new FencingExplainer(context).explainUnclean(node));
    }
    String state =
        node.pending()
            ? "has not joined the cluster yet"
            : !node.online()
                ? "is offline"
                : node.standbyOnFail()
                    ? "is in standby after a failure"
                    : node.standby()
                        ? "is in standby"
                        : node.maintenance()
                            ? "is in maintenance"
                            : node.shutdown() ? "is shutting down" : "is not connected";
    List<Object> facts = findStates(node);
    List<StateReference> references =
        node.online()
            ? facts.stream()
                .flatMap(fact -> context.conclusions.sources(fact, HistorySummary.class))
                .map(
                    history ->
                        new StateReference(
                            Kind.FAILURES,
                            ResourceHistory.withoutInstanceNumber(history.resource()),
                            node.name()))
                .toList()
            : List.of(new StateReference(Kind.NODE, node.name(), ""));
    Reason reason = new Reason(node.name() + " " + state, facts, references, List.of());
    return Optional.of(
        node.pending() ? reason : findCause(node).map(reason::reworded).orElse(reason));
  }

  /** Returns the facts that make a node unavailable. */
  List<Object> findStates(NodeAssessment node) {
    return Stream.of(
            factsOn(Standby.class, Standby::node, node),
            factsOn(InMaintenance.class, InMaintenance::node, node),
            factsOn(NodePending.class, NodePending::node, node),
            factsOn(Unclean.class, Unclean::node, node),
            factsOn(ShutdownRequested.class, ShutdownRequested::node, node))
        .flatMap(found -> found)
        .toList();
  }

  /** Returns a clause with the event that made a clean node unavailable, if that is known. */
  private Optional<String> findCause(NodeAssessment node) {
    if (node.online()) {
      return factsOn(Standby.class, Standby::node, node)
          .flatMap(
              standby -> context.wording.describeFailureOnNode(standby, OnFail.STANDBY).stream())
          .findFirst()
          .map(failure -> "%s is in standby, because %s".formatted(node.name(), failure));
    }
    return context
        .reportOf(node)
        .filter(
            report ->
                report.wasLost()
                    && (node.maintenance() || new FencingExplainer(context).isDisabled()))
        .map(
            lost ->
                "%s was lost and not fenced, because %s"
                    .formatted(node.name(), new FencingExplainer(context).findObstacle(node)))
        .or(() -> new PastEventWording(context).describeAbsence(node.name()));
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
    return findOwnBan(primitive, node)
        .or(() -> findForAll(node))
        .or(() -> findByScore(primitive, node));
  }

  /** Returns a ban that does not depend on where other resources and instances are placed. */
  Optional<Reason> findOwnBan(String primitive, NodeAssessment node) {
    return findBan(primitive, node)
        .filter(ban -> !(ban.cause() instanceof Colocation || ban.cause() instanceof InstanceLimit))
        .map(ban -> describe(primitive, node, ban));
  }

  /** Returns the colocation that keeps a primitive away from a node; empty if none does. */
  Optional<Colocation> findColocation(String primitive, NodeAssessment node) {
    return findBan(primitive, node)
        .map(ScoreTerm::cause)
        .filter(Colocation.class::isInstance)
        .map(Colocation.class::cast);
  }

  private Optional<Reason> findByScore(String primitive, NodeAssessment node) {
    if (context.trace.scores().result(primitive, node.id()).isAllowed()) {
      return Optional.empty();
    }
    Optional<Score> total =
        Optional.ofNullable(context.trace.scores().result(primitive, node.id()).total());
    Optional<ScoreTerm> ban = findBan(primitive, node);
    if (ban.isPresent()) {
      return Optional.of(describe(primitive, node, ban.get()));
    }
    if (total.isPresent()) {
      ScoreWording scores = new ScoreWording(context);
      String claim = "its score for %s is %s".formatted(node.name(), total.get());
      return context
          .resource(primitive)
          .map(
              found ->
                  scores
                      .explainNegative(claim, scores.placementScore(found, node))
                      .withFormerText(claim));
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

  /** Returns the first term that made the score of a node minus infinity. */
  private Optional<ScoreTerm> findBan(String primitive, NodeAssessment node) {
    return context.trace.scores().result(primitive, node.id()).terms().stream()
        .filter(term -> term.score().isMinusInfinity())
        .findFirst();
  }

  /** Returns whether only the limit of instances keeps a primitive away from a usable node. */
  boolean isLeftToOtherInstance(String primitive, NodeAssessment node) {
    return context.isUsable(node)
        && findBan(primitive, node).filter(ban -> ban.cause() instanceof InstanceLimit).isPresent();
  }

  /** Returns whether a location constraint of the configuration bans a primitive from a node. */
  boolean isBannedByConfiguration(String primitive, NodeAssessment node) {
    return context.trace.scores().result(primitive, node.id()).terms().stream()
        .filter(term -> term.score().isMinusInfinity())
        .flatMap(ban -> new LocationWording(context).find(ban.cause()).stream())
        .anyMatch(location -> !location.isMadeByCommand() && location.condition().isEmpty());
  }

  /** Puts into words what has made the score of a resource for a node minus infinity. */
  Reason describe(String primitive, NodeAssessment node, ScoreTerm ban) {
    Object cause = ban.cause();
    if (cause instanceof Colocation colocation) {
      return describeColocation(primitive, node, colocation, ban.sources());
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
    Optional<AppliedLocation> location = new LocationWording(context).find(cause);
    if (location.isEmpty()) {
      Reason reason = Reason.of(context.wording.describeBan(cause, node.name()), cause);
      return reason.reworded(
          context
              .ownRules
              .describe(cause, "bans it from " + node.name())
              .orElseGet(
                  () -> Reason.withDetails(reason.text(), context.wording.describeHealth(cause))));
    }
    return Reason.of(describeBan(location.get().preference().id(), node), cause)
        .reworded(
            Reason.withDetails(describeBan(location.get().id(), node), location.get().condition()));
  }

  private static String describeBan(String constraint, NodeAssessment node) {
    return LocationConstraint.isMadeByCommand(constraint)
        ? "it is banned from %s by a command".formatted(node.name())
        : "the constraint `%s` bans it from %s".formatted(constraint, node.name());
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
    return context
        .conclusions
        .sources(separation, OccupiesNode.class)
        .map(OccupiesNode::resource)
        .findFirst()
        .orElse("another resource");
  }

  private Reason describeColocation(
      String primitive, NodeAssessment node, Colocation colocation, List<ScoreTerm> sources) {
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
    Reason reason = new Reason(text, List.of(), referencesTo(colocation), List.of());
    if (!follows && colocation.score().isPositive()) {
      return findBannedDependent(sources, node)
          .map(found -> found.withFormerText(text))
          .orElse(reason);
    }
    if (isPromoted && otherNodes.isEmpty()) {
      return reason.reworded("it needs %s, which is not promoted".formatted(name));
    }
    boolean isByAttribute = !colocation.nodeAttribute().equals(Colocation.NODE);
    return isByAttribute && !otherNodes.isEmpty()
        ? reason.reworded(
            "the colocation `%s` requires %s `%s` as %s has on %s"
                .formatted(
                    colocation.id(),
                    colocation.score().isNegative() ? "not the same" : "the same",
                    colocation.nodeAttribute(),
                    other,
                    Reason.joinNames(otherNodes)))
        : reason;
  }

  /** Returns the ban of a dependent that keeps its primary away from a node. */
  private Optional<Reason> findBannedDependent(List<ScoreTerm> sources, NodeAssessment node) {
    return sources.stream()
        .filter(term -> term.score().isMinusInfinity())
        .findFirst()
        .map(
            term -> {
              Reason ban = describe(term.resource(), node, term);
              return Reason.from(
                  "%s, which must be on the same node, cannot run on %s: %s"
                      .formatted(
                          ResourceHistory.withoutInstanceNumber(term.resource()),
                          node.name(),
                          ban.text()),
                  ban);
            });
  }

  /**
   * Returns the constraint of a colocation, whose removal may then be advised. Groups have none.
   * One with a promoted instance is left out: without it, clients would be led to a replica.
   */
  static List<StateReference> referencesTo(Colocation colocation) {
    return colocation.id().startsWith("#")
            || (colocation.primaryRole() == Role.PROMOTED && colocation.score().isPositive())
        ? List.of()
        : List.of(new StateReference(Kind.CONSTRAINT, colocation.dependent(), colocation.id()));
  }
}
