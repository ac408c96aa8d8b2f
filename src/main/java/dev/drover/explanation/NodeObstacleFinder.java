package dev.drover.explanation;

import dev.drover.explanation.reason.Reason;
import dev.drover.explanation.reason.Reason.Cited;
import dev.drover.explanation.reason.Reason.Colocated;
import dev.drover.explanation.reason.Reason.Contest;
import dev.drover.explanation.reason.Reason.Each;
import dev.drover.explanation.reason.Reason.Effect;
import dev.drover.explanation.reason.Reason.Link;
import dev.drover.explanation.reason.Reason.NeedsFencing;
import dev.drover.explanation.reason.Reason.Noted;
import dev.drover.explanation.reason.Reason.Occupied;
import dev.drover.explanation.reason.Reason.OwnRule;
import dev.drover.explanation.reason.Reason.Relation;
import dev.drover.explanation.reason.Reason.Shortage;
import dev.drover.explanation.reason.Reason.Topic;
import dev.drover.explanation.reason.Reason.Via;
import dev.drover.model.Role;
import dev.drover.model.fact.Colocation;
import dev.drover.model.fact.DefaultNodeScore;
import dev.drover.model.fact.HistorySummary;
import dev.drover.model.fact.InMaintenance;
import dev.drover.model.fact.LocationPreference;
import dev.drover.model.fact.NodeCapacity;
import dev.drover.model.fact.NodePending;
import dev.drover.model.fact.OccupiesNode;
import dev.drover.model.fact.OnFail;
import dev.drover.model.fact.SeparatedFromNode;
import dev.drover.model.fact.ShutdownRequested;
import dev.drover.model.fact.Standby;
import dev.drover.model.fact.Stays;
import dev.drover.model.fact.TotalFailCount;
import dev.drover.model.fact.Unclean;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.plan.StateReference;
import dev.drover.model.plan.StateReference.Kind;
import dev.drover.model.status.InstanceName;
import dev.drover.rules.Conclusion;
import dev.drover.scheduler.placement.ScoreHistory;
import dev.drover.scheduler.placement.ScoreHistory.CapacityShortage;
import dev.drover.scheduler.placement.ScoreHistory.InstanceLimit;
import dev.drover.scheduler.placement.ScoreHistory.NeededByOther;
import dev.drover.scheduler.placement.ScoreHistory.ScoreTerm;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
      return Optional.of(context.fencing.explain(node, false));
    }
    Topic state = stateOfUnusable(node);
    List<Object> facts = findStates(node);
    List<StateReference> references =
        node.online()
            ? facts.stream()
                .flatMap(fact -> context.conclusions.sources(fact, HistorySummary.class))
                .map(history -> InstanceName.primitiveOf(history.resource()))
                .map(failed -> new StateReference(Kind.FAILURES, failed, node.name()))
                .toList()
            : List.of(new StateReference(Kind.NODE, node.name(), ""));
    return Optional.of(
        new Cited(
            findEvent(node).filter(event -> !node.pending()).orElse(state.of(node.name())),
            facts,
            references,
            List.of()));
  }

  private static Topic stateOfUnusable(NodeAssessment node) {
    if (node.pending()) {
      return Topic.PENDING;
    }
    if (!node.online()) {
      return Topic.OFFLINE;
    }
    if (node.standbyOnFail()) {
      return Topic.STANDBY_AFTER_FAILURE;
    }
    if (node.standby()) {
      return Topic.STANDBY;
    }
    if (node.maintenance()) {
      return Topic.MAINTENANCE;
    }
    if (node.shutdown()) {
      return Topic.SHUTTING_DOWN;
    }
    return Topic.DISCONNECTED;
  }

  /** Returns the facts that make a node unavailable. */
  List<Object> findStates(NodeAssessment node) {
    ConclusionIndex facts = context.conclusions;
    return Stream.of(
            facts.about(node.id(), Standby.class, Standby::node),
            facts.about(node.id(), InMaintenance.class, InMaintenance::node),
            facts.about(node.id(), NodePending.class, NodePending::node),
            facts.about(node.id(), Unclean.class, Unclean::node),
            facts.about(node.id(), ShutdownRequested.class, ShutdownRequested::node))
        .<Object>flatMap(found -> found)
        .toList();
  }

  /** Returns the event that made a clean node unavailable, if that is known. */
  private Optional<Reason> findEvent(NodeAssessment node) {
    if (node.online()) {
      return context
          .factsAbout(node.id(), Standby.class, Standby::node)
          .flatMap(standby -> context.facts.findFailureOnNode(standby, OnFail.STANDBY).stream())
          .findFirst()
          .map(failure -> Link.FAILED_INTO_STANDBY.to(node.name(), failure))
          .or(() -> context.modes.explain(node));
    }
    return context
        .reportOf(node)
        .filter(report -> report.wasLost() && (node.maintenance() || context.fencing.isDisabled()))
        .map(lost -> Link.LOST_UNFENCED.to(node.name(), context.fencing.findObstacle(node)))
        .or(() -> context.past.findAbsence(node.name()));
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
    return bans(primitive, node)
        .takeWhile(ban -> !dependsOnOthers(ban.cause()))
        .min(Comparator.comparing(this::isByFailCount))
        .map(ban -> explain(primitive, node, ban));
  }

  private static boolean dependsOnOthers(Object cause) {
    return cause instanceof Colocation
        || cause instanceof InstanceLimit
        || cause instanceof NeededByOther;
  }

  /** A fail count comes last, because its options do not matter beside another ban. */
  private boolean isByFailCount(ScoreTerm ban) {
    return context.conclusions.sources(ban.cause(), TotalFailCount.class).findAny().isPresent();
  }

  /** Returns the colocation that keeps a primitive away from a node; empty if none does. */
  Optional<Colocation> findColocation(String primitive, NodeAssessment node) {
    return bans(primitive, node)
        .findFirst()
        .map(ScoreTerm::cause)
        .filter(Colocation.class::isInstance)
        .map(Colocation.class::cast);
  }

  private Optional<Reason> findByScore(String primitive, NodeAssessment node) {
    ScoreHistory.NodeResult result = context.scoreOf(primitive, node);
    if (result.isAllowed()) {
      return Optional.empty();
    }
    Optional<ScoreTerm> ban = bans(primitive, node).findFirst();
    if (ban.isPresent()) {
      // A dependent passes on that it may not use the node either, which is not the cause.
      boolean isEcho =
          ban.get().cause() instanceof Colocation colocation
              && !context.namesInConstraints(primitive).contains(colocation.dependent())
              && result.terms().stream().allMatch(term -> dependsOnOthers(term.cause()))
              && !isNamedByLocation(primitive, node);
      return findMissingOptIn(primitive, node)
          .filter(missing -> isEcho)
          .or(() -> Optional.of(explain(primitive, node, ban.get())));
    }
    if (result.total() != null) {
      return context
          .resource(primitive)
          .map(found -> context.scores.placementScore(found, node))
          .map(score -> context.scores.explainNegative(Contest.PLACEMENT, score));
    }
    return findMissingOptIn(primitive, node);
  }

  private boolean isNamedByLocation(String primitive, NodeAssessment node) {
    return context.namesInConstraints(primitive).stream()
        .flatMap(name ->
            context.factsAbout(name, LocationPreference.class, LocationPreference::resource))
        .anyMatch(location -> location.node().equals(node.id()));
  }

  private Optional<Reason> findMissingOptIn(String primitive, NodeAssessment node) {
    return context
        .applyingTo(primitive, DefaultNodeScore.class, DefaultNodeScore::resource)
        .findFirst()
        .map(score ->
            new Noted(Topic.NOT_OPTED_IN.of(node.name()), List.of(context.facts.derive(score)))
                .citing(List.of(score)));
  }

  /** Returns the terms that make the score of a node minus infinity. */
  Stream<ScoreTerm> bans(String primitive, NodeAssessment node) {
    return context.scoreOf(primitive, node).terms().stream()
        .filter(term -> term.score().isMinusInfinity());
  }

  /** Returns whether only the limit of instances keeps a primitive away from a usable node. */
  boolean isLeftToOtherInstance(String primitive, NodeAssessment node) {
    return context.isUsable(node)
        && bans(primitive, node).limit(1).anyMatch(ban -> ban.cause() instanceof InstanceLimit);
  }

  /** Returns whether a location constraint of the configuration bans a primitive from a node. */
  boolean isBannedByConfiguration(String primitive, NodeAssessment node) {
    return bans(primitive, node)
        .flatMap(ban -> AppliedLocation.behind(ban.cause(), context).stream())
        .anyMatch(location -> !location.isMadeByCommand() && location.condition().isEmpty());
  }

  /** Explains a term that has made the score of a resource for a node minus infinity. */
  Reason explain(String primitive, NodeAssessment node, ScoreTerm ban) {
    return explain(primitive, node, ban, Effect.BANS);
  }

  /** Explains a term that bans a resource or its promotion from a node. */
  Reason explain(String primitive, NodeAssessment node, ScoreTerm ban, Effect effect) {
    Object cause = ban.cause();
    if (cause instanceof Colocation colocation) {
      return explainColocation(primitive, node, colocation, ban.sources());
    } else if (cause instanceof SeparatedFromNode separation) {
      return context
          .conclusions
          .sources(separation, OccupiesNode.class)
          .findFirst()
          .map(occupant -> explainOccupant(occupant, node).citing(List.of(cause)))
          .orElseGet(() -> context.facts.explainBan(cause, effect, node.name()));
    } else if (cause instanceof CapacityShortage shortage) {
      List<String> users = findUsers(primitive, node, shortage);
      Reason lack = new Shortage(node.name(), shortage.missingAmounts(), users);
      return users.stream()
          .flatMap(this::ownHolds)
          .findFirst()
          .flatMap(context.facts::findOwnRule)
          .<Reason>map(hold -> new Noted(lack, List.of(Topic.HELD_BY_RULE.of(hold.rule()))))
          .orElse(lack)
          .citing(
              context
                  .factsAbout(node.id(), NodeCapacity.class, NodeCapacity::node)
                  .filter(limit -> shortage.missingAmounts().containsKey(limit.name()))
                  .toList());
    } else if (cause instanceof Stays && context.facts.findOwnRule(cause).isPresent()) {
      return context.facts.explain(cause);
    } else if (cause instanceof InstanceLimit limit) {
      return Relation.INSTANCE_LIMIT.of(node.name(), limit.collective());
    } else if (cause instanceof NeededByOther need) {
      Relation relation = need.needsRoom() ? Relation.ROOM_NEEDED : Relation.LEAVES_NO_PLACE;
      return relation.of(node.name(), InstanceName.primitiveOf(need.primitive()));
    }
    return AppliedLocation.behind(cause, context)
        .map(location -> location.toBan(effect, node.name()).citing(List.of(cause)))
        .or(() -> findHeldResource(primitive, cause))
        .orElseGet(() ->
            nameFailedMember(
                context.facts.explainBan(cause, effect, node.name()), primitive, cause));
  }

  /** The failures of one member can ban a whole instance of a group. */
  private Reason nameFailedMember(Reason ban, String primitive, Object cause) {
    if (ban.find(Reason.FailureCount.class).isEmpty()) {
      return ban;
    }
    return context
        .conclusions
        .derivation(cause, source -> !(source instanceof TotalFailCount))
        .stream()
        .flatMap(step -> step.sources().stream())
        .flatMap(
            source -> source instanceof TotalFailCount count ? Stream.of(count) : Stream.empty())
        .findFirst()
        .map(count -> InstanceName.primitiveOf(count.resource()))
        .filter(failed -> !context.namesInConstraints(primitive).contains(failed))
        .<Reason>map(failed -> Link.MEMBER_BANNED.to(failed, ban))
        .orElse(ban);
  }

  private Reason explainOccupant(OccupiesNode occupant, NodeAssessment node) {
    return context
        .holds
        .behind(occupant)
        .findFirst()
        .<Reason>map(
            hold -> new Occupied(node.name(), occupant.resource(), context.facts.explain(hold)))
        .orElse(Relation.SEPARATED.of(node.name(), occupant.resource()));
  }

  /** Explains a ban that follows from the hold of another resource. */
  private Optional<Reason> findHeldResource(String primitive, Object ban) {
    return context
        .holds
        .behind(ban)
        .filter(hold -> !context.namesInConstraints(primitive).contains(hold.resource()))
        .filter(hold -> context.facts.findOwnRule(ban).isEmpty())
        .findFirst()
        .map(hold -> Link.PRIMARY_HELD.to(hold.resource(), context.facts.explain(hold)));
  }

  /** Returns the resources that took a capacity of a node before a primitive got another. */
  private List<String> findUsers(String primitive, NodeAssessment node, CapacityShortage shortage) {
    boolean isPlaced = context.placedNode(primitive).isPresent();
    Set<String> missing = shortage.missingAmounts().keySet();
    return Stream.concat(
            context.decision.transition().placementOrder().stream()
                .takeWhile(id -> !(isPlaced && id.equals(primitive))),
            context.conclusions.facts(Stays.class).stream().map(Stays::resource))
        .filter(id -> context.isPlacedOn(id, node.name()))
        .flatMap(id -> context.resource(id).stream())
        .filter(each -> context.capacitiesUsedBy(each).anyMatch(missing::contains))
        .map(ResourceAssessment::baseName)
        .filter(name -> !name.equals(InstanceName.primitiveOf(primitive)))
        .distinct()
        .sorted()
        .toList();
  }

  /** Returns the holds of a primitive that come from users' rules, and are in force. */
  private Stream<Stays> ownHolds(String primitive) {
    return context
        .holds
        .ofNode(primitive)
        .filter(hold -> context.facts.findOwnRule(hold).isPresent());
  }

  private Optional<Via> explainImmobility(ResourceAssessment primary) {
    return context
        .active
        .findFailure(primary)
        .filter(failure -> primary.blocked())
        .map(failure -> context.responses.addTo(failure, primary))
        .or(() -> ownHolds(primary.id()).findFirst().map(context.facts::explain))
        .map(reason -> new Via(Link.PRIMARY_HELD, primary.baseName(), reason));
  }

  private Reason explainColocation(
      String primitive, NodeAssessment node, Colocation colocation, List<ScoreTerm> sources) {
    Set<String> names = context.namesInConstraints(primitive);
    boolean follows = names.contains(colocation.dependent());
    String other = follows ? colocation.primary() : colocation.dependent();
    boolean isPromoted =
        (follows ? colocation.primaryRole() : colocation.dependentRole()) == Role.PROMOTED;
    boolean isUnpromoted = follows && colocation.primaryRole() == Role.UNPROMOTED;
    List<ResourceAssessment> parts =
        context.primitivesNamed(other).stream()
            .filter(part -> !isPromoted || context.isPromotedNext(part.id()))
            .filter(part -> !isUnpromoted || !context.isPromotedNext(part.id()))
            .toList();
    List<String> otherNodes =
        parts.stream().flatMap(part -> context.placedNode(part.id()).stream()).distinct().toList();
    Optional<Via> further;
    if (!colocation.score().isPositive()) {
      further = Optional.empty();
    } else if (follows) {
      further = parts.stream().flatMap(part -> explainImmobility(part).stream()).findFirst();
    } else {
      further =
          sources.stream()
              .filter(term -> term.score().isMinusInfinity())
              .findFirst()
              .map(term ->
                  new Via(
                      Link.DEPENDENT_BANNED,
                      InstanceName.primitiveOf(term.resource()),
                      explain(term.resource(), node, term)));
    }
    Via cause = further.filter(via -> !via.leadsTo(names)).orElse(null);
    String rule =
        context.conclusions.conclusionsOf(colocation).stream()
            .map(Conclusion::rule)
            .filter(context.citations::isFromPolicy)
            .findFirst()
            .orElse(null);
    return new Colocated(colocation, other, isPromoted, node.name(), otherNodes, cause, rule)
        .referringTo(cause == null || follows ? referencesTo(colocation) : List.of());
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

  /**
   * Combines the obstacles on several nodes. Those that nobody can change are left out if there are
   * others.
   *
   * @param keepsEvents whether users' rules, fencing and a lack of capacity count even if they cite
   *     nothing
   */
  Reason combine(ResourceAssessment primitive, Map<String, Reason> byNode, boolean keepsEvents) {
    Map<String, Reason> remaining = new LinkedHashMap<>(byNode);
    remaining
        .values()
        .removeIf(reason ->
            reason instanceof Cited cited
                && !cited.facts().isEmpty()
                && context.citations.referencesOf(reason).isEmpty()
                && !(keepsEvents && matters(reason)));
    return new Each(
        remaining.isEmpty() ? byNode : remaining,
        context.past.findLeftNode(primitive, Role.STARTED));
  }

  private static boolean matters(Reason reason) {
    return reason.bare() instanceof OwnRule
        || reason.bare() instanceof NeedsFencing
        || reason.bare() instanceof Shortage;
  }
}
