package dev.drover.explanation;

import dev.drover.explanation.reason.Reason;
import dev.drover.explanation.reason.Reason.Arrived;
import dev.drover.explanation.reason.Reason.Configured;
import dev.drover.explanation.reason.Reason.Each;
import dev.drover.explanation.reason.Reason.Failure;
import dev.drover.explanation.reason.Reason.FailureCount;
import dev.drover.explanation.reason.Reason.HeldAfterStop;
import dev.drover.explanation.reason.Reason.Moved;
import dev.drover.explanation.reason.Reason.Noted;
import dev.drover.explanation.reason.Reason.Outscored;
import dev.drover.explanation.reason.Reason.Relation;
import dev.drover.explanation.reason.Reason.ThereSince;
import dev.drover.explanation.reason.Reason.Tie;
import dev.drover.explanation.reason.Reason.Topic;
import dev.drover.explanation.reason.Reason.WasFenced;
import dev.drover.model.Role;
import dev.drover.model.config.LocationConstraint;
import dev.drover.model.fact.MoveCause;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.status.ClusterMemory;
import dev.drover.model.status.ClusterMemory.Location;
import dev.drover.model.status.ClusterMemory.Move;
import dev.drover.model.status.OperationRecord;
import dev.drover.model.task.Task;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds remembered fencings, moves and restarts. A CIB of Pacemaker has no such memory. */
final class PastEventFinder {
  /** For this long, a first sentence mentions a restart, or the fencing of a node that is back. */
  private static final Duration RECENT = Duration.ofDays(1);

  private static final int MAX_LISTED_MOVES = 3;
  private static final int MAX_COMPANIONS = 32;

  private final ExplanationContext context;

  PastEventFinder(ExplanationContext context) {
    this.context = context;
  }

  private ClusterMemory memory() {
    return context.trace.state().status().memory();
  }

  boolean isRecent(long time) {
    return time > context.trace.now().minus(RECENT).toEpochMilli();
  }

  /** Returns the last fencing of a node, even if the node has returned since. */
  Optional<WasFenced> findFencing(String node) {
    return Optional.ofNullable(memory().fencings().get(node))
        .map(fencing -> new WasFenced(node, fencing));
  }

  /** Returns the fencing or shutdown since which a node is offline. */
  Optional<Reason> findAbsence(String node) {
    boolean wasShutDown =
        memory().locations().values().stream()
            .anyMatch(location ->
                (location.node().equals(node) && location.departure() == MoveCause.SHUTDOWN)
                    || lastMove(location)
                        .filter(move ->
                            move.source().equals(node) && move.cause() == MoveCause.SHUTDOWN)
                        .isPresent());
    return findFencing(node)
        .filter(fenced -> fenced.fencing().returnedAt() == null)
        .map(Reason.class::cast)
        .or(() -> wasShutDown ? Optional.of(Topic.WAS_SHUT_DOWN.of(node)) : Optional.empty());
  }

  private static Optional<Move> lastMove(Location location) {
    return location.moves().stream().reduce((earlier, later) -> later);
  }

  private Optional<Location> findLocation(ResourceAssessment primitive, Role role) {
    return Optional.ofNullable(
            memory().locations().get(role == Role.PROMOTED ? primitive.baseName() : primitive.id()))
        .filter(location -> location.role() == role);
  }

  /** Returns the node that a primitive or its promoted role leaves or has left last, or "". */
  String findLeftNode(ResourceAssessment primitive, Role role) {
    return findLocation(primitive, role)
        .flatMap(location ->
            location.departure() != null
                ? Optional.of(location.node())
                : lastMove(location).map(Move::source))
        .or(() -> primitive.activeOn().stream().findFirst())
        .orElse("");
  }

  /** Returns the node on which a primitive ran until that was lost, or on which it still runs. */
  Optional<String> findLastNode(ResourceAssessment primitive) {
    return findLocation(primitive, Role.STARTED)
        .filter(last -> last.departure() == null || last.departure() == MoveCause.NODE_LOST)
        .map(Location::node);
  }

  /** Adds to the hold of a stopped primitive what has stopped it, because a hold stops nothing. */
  Reason addStop(Reason hold, ResourceAssessment primitive) {
    Location last = findLocation(primitive, Role.STARTED).orElse(null);
    MoveCause cause = last == null ? null : last.departure();
    if (last == null || cause == null || cause == MoveCause.OPERATOR) {
      return hold;
    }
    long now = context.trace.now().toEpochMilli();
    Moved stop = explain(new Move(now, last.node(), last.node(), cause, last.reason()), primitive);
    boolean isKnown =
        stop.event() != null && !Topic.UNIT_FAILED.of(last.node()).equals(stop.event());
    return isKnown || last.reason() != null ? new HeldAfterStop(stop, hold) : hold;
  }

  /** Returns the node that a primitive or its promoted role has left without arriving elsewhere. */
  Optional<Moved> findDeparture(ResourceAssessment primitive, Role role) {
    long now = context.trace.now().toEpochMilli();
    return findLocation(primitive, role)
        .flatMap(last ->
            Optional.ofNullable(last.departure())
                .map(cause ->
                    explain(
                        new Move(now, last.node(), last.node(), cause, last.reason()), primitive)));
  }

  /** Returns the resource that failed on a node before it drew a primitive away. */
  private Optional<Reason> findFailedCompanion(ResourceAssessment primitive, Move move) {
    Predicate<OperationRecord> failed =
        it -> FactExplainer.isFailure(it) && it.lastChange() * 1000 <= move.time();
    return context.nodeNamed(move.source()).stream()
        .flatMap(node ->
            companionsOf(primitive).stream()
                .flatMap(each ->
                    context
                        .findLastOperation(each.id(), node.id(), failed)
                        .map(failure -> Map.entry(each.baseName(), failure.lastChange()))
                        .stream()))
        .max(Map.Entry.comparingByValue())
        .map(last -> Relation.FAILED_ON.of(last.getKey(), move.source()));
  }

  /** Names the resource of an operator's command, if the primitive only follows it. */
  private Reason explainCommand(ResourceAssessment primitive, String source) {
    Reason own = Topic.MOVED_BY_OPERATOR.of(source);
    List<String> moved =
        context.trace.state().configuration().locations().stream()
            .filter(location -> LocationConstraint.isMadeByCommand(location.id()))
            .flatMap(location -> Stream.ofNullable(location.resource()))
            .toList();
    if (!Collections.disjoint(moved, context.namesInConstraints(primitive.id()))) {
      return own;
    }
    return companionsOf(primitive).stream()
        .flatMap(each -> moved.stream().filter(context.namesInConstraints(each.id())::contains))
        .findFirst()
        .<Reason>map(other -> Relation.MOVED_FROM.of(other, source))
        .orElse(own);
  }

  /**
   * Returns the primitives that groups and chains of colocations keep with a primitive, nearest
   * first.
   */
  private List<ResourceAssessment> companionsOf(ResourceAssessment primitive) {
    List<ResourceAssessment> found = new ArrayList<>(List.of(primitive));
    Set<String> visited = new HashSet<>(Set.of(primitive.id()));
    for (int i = 0; i < Math.min(found.size(), MAX_COMPANIONS); i++) {
      context
          .checks
          .withCompanions(found.get(i))
          .filter(each -> visited.add(each.id()))
          .forEach(found::add);
    }
    return found;
  }

  /** Returns the failure, loss or standby after which a provider starts again. */
  Optional<Reason> findTrigger(ResourceAssessment provider) {
    Failure failure = context.active.findFailure(provider).orElse(null);
    for (String node : provider.activeOn()) {
      if (!context.onlineNodes.contains(node)) {
        return Optional.of(Topic.WAS_LOST.of(node));
      } else if (failure != null) {
        Reason failed =
            Relation.TASK_FAILED.of(provider.baseName(), failure.operation(context.style));
        return Optional.of(new Noted(failed, List.of(Topic.QUOTED.of(failure.error()))));
      } else if (context.nodeNamed(node).orElseThrow().standby()) {
        return Optional.of(Topic.WAS_PUT_INTO_STANDBY.of(node));
      }
    }
    return Optional.empty();
  }

  /** Returns the member of the group that failed before a move, with the options of its ban. */
  private Optional<Reason> findFailedMember(ResourceAssessment primitive, Move move) {
    Optional<NodeAssessment> node = context.nodeNamed(move.source());
    Predicate<OperationRecord> failed =
        it -> FactExplainer.isFailure(it) && it.lastChange() * 1000 <= move.time();
    for (ResourceAssessment member : context.outermost(primitive).primitives().toList()) {
      if (node.flatMap(it -> context.findLastOperation(member.id(), it.id(), failed)).isPresent()) {
        Reason event = Relation.FAILED_ON.of(member.baseName(), move.source());
        return node.flatMap(it -> context.obstacles.findOwnBan(member.id(), it))
            .flatMap(ban -> ban.find(Configured.class))
            .filter(ban -> ban.reason() instanceof FailureCount)
            .<Reason>map(ban -> new Configured(event, ban.options()))
            .or(() -> Optional.of(event));
      }
    }
    return Optional.empty();
  }

  /**
   * Adds a recent restart of a primitive, or else the move that brought it or its promoted role to
   * a node. A failover is left out as long as the present reason is an obstacle, which names its
   * cause.
   */
  Reason addArrival(Reason present, ResourceAssessment primitive, Role role, String node) {
    boolean isByScore =
        present.find(Each.class).isEmpty()
            && present.all().anyMatch(each -> each instanceof Outscored || each instanceof Tie);
    Location location = findLocation(primitive, role).orElse(null);
    if (location == null || !location.node().equals(node)) {
      return present;
    }
    Predicate<Move> matters =
        move -> move.reason() != null || (isByScore && move.cause() != MoveCause.PLACEMENT);
    return findRestart(primitive, location)
        .filter(restart -> isRecent(restart.move().time()))
        .or(() -> lastMove(location).filter(matters).map(move -> explain(move, primitive)))
        .<Reason>map(moved -> new Arrived(moved, present))
        .orElse(present);
  }

  /** Returns the last moves of a primitive or its promoted role, and a later restart. */
  Stream<Moved> findAll(ResourceAssessment primitive, Role role) {
    return findLocation(primitive, role).stream()
        .flatMap(location ->
            Stream.concat(
                location.moves().stream()
                    .skip(Math.max(0, location.moves().size() - MAX_LISTED_MOVES))
                    .map(move -> explain(move, primitive)),
                findRestart(primitive, location).stream()));
  }

  /** A restart after a failure needs no memory, because the history has both. */
  private Optional<Moved> findRestart(ResourceAssessment primitive, Location location) {
    String name = location.node();
    String node = context.nodeNamed(name).map(NodeAssessment::id).orElse(name);
    Task activation = location.role() == Role.PROMOTED ? Task.PROMOTE : Task.START;
    Optional<Moved> recovery =
        context
            .findLastOperation(primitive.id(), node, OperationRecord::hasFailed)
            .filter(
                failed -> failed.lastChange() >= location.since() / 1000 && failed.intervalMs() > 0)
            .flatMap(failed ->
                context.findLastOperation(
                    primitive.id(),
                    node,
                    start ->
                        start.operation() == activation
                            && !start.hasFailed()
                            && start.callId() > failed.callId()))
            .map(start ->
                new Moved(
                    new Move(start.lastChange() * 1000, name, name, MoveCause.FAILURE),
                    context.facts.findFailure(primitive.id(), node).orElseThrow()));
    return Stream.concat(
            recovery.stream(),
            Stream.ofNullable(location.restart()).map(restart -> new Moved(restart, null)))
        .max(Comparator.comparingLong(restart -> restart.move().time()));
  }

  /** Returns whether a primitive already had its role on a node when another node was fenced. */
  boolean wasThereBeforeFencing(
      ResourceAssessment primitive, Role role, String node, String other) {
    Location location = findLocation(primitive, role).orElse(null);
    ClusterMemory.Fencing fencing = memory().fencings().get(other);
    return location != null
        && location.node().equals(node)
        && fencing != null
        && fencing.returnedAt() == null
        && fencing.time() > location.since();
  }

  /**
   * Keeps a later loss or fencing from reading as the cause of a placement.
   *
   * @param obstacles why the other nodes are not possible
   */
  Reason addSince(
      Reason obstacles, ResourceAssessment primitive, Role role, String node, Set<String> others) {
    return findLocation(primitive, role)
        .filter(location ->
            isUnrelatedLoss(obstacles, location, node)
                || others.stream()
                    .anyMatch(other -> wasThereBeforeFencing(primitive, role, node, other)))
        .<Reason>map(location -> new ThereSince(location.since(), obstacles))
        .orElse(obstacles);
  }

  /** Whether another node is lost and not fenced, but the resource has never left its own. */
  private boolean isUnrelatedLoss(Reason obstacles, Location location, String node) {
    return location.node().equals(node)
        && location.moves().isEmpty()
        && obstacles
            .all()
            .anyMatch(
                each -> each instanceof Reason.Via via && via.link() == Reason.Link.LOST_UNFENCED);
  }

  private Moved explain(Move move, ResourceAssessment primitive) {
    String source = move.source();
    Optional<WasFenced> fenced =
        findFencing(source).filter(each -> each.fencing().time() <= move.time());
    Predicate<WasFenced> wasStillAbsent =
        each -> each.fencing().returnedAt() == null || each.fencing().returnedAt() >= move.time();
    return new Moved(
        move,
        switch (move.cause()) {
          case NODE_LOST -> fenced.map(Reason.class::cast).orElse(Topic.WAS_LOST.of(source));
          case FAILURE ->
              context
                  .nodeNamed(source)
                  .<Reason>flatMap(node -> context.facts.findFailure(primitive.id(), node.id()))
                  .or(() -> fenced.filter(wasStillAbsent))
                  .or(() -> findFailedMember(primitive, move))
                  .or(() -> context.checks.findBefore(move, primitive))
                  .or(() -> findFailedCompanion(primitive, move))
                  .orElse(Topic.UNIT_FAILED.of(source));
          case STANDBY -> Topic.WAS_PUT_INTO_STANDBY.of(source);
          case SHUTDOWN -> Topic.WAS_SHUT_DOWN.of(source);
          case OPERATOR -> explainCommand(primitive, source);
          case PLACEMENT -> null;
        });
  }
}
