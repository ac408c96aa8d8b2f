package dev.drover.scheduler.explanation;

import dev.drover.model.Role;
import dev.drover.model.fact.MoveCause;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.status.ClusterMemory;
import dev.drover.model.status.ClusterMemory.Fencing;
import dev.drover.model.status.ClusterMemory.Location;
import dev.drover.model.status.ClusterMemory.Move;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Puts remembered fencings and moves into words. A CIB has no such memory. */
final class PastEventWording {
  private static final DateTimeFormatter DATE =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  private final ExplanationContext context;
  private final ClusterMemory memory;

  PastEventWording(ExplanationContext context) {
    this.context = context;
    this.memory = context.trace.state().status().memory();
  }

  /** Returns the last fencing of a node, even if the node has returned since. */
  Optional<Fencing> findFencing(String node) {
    return Optional.ofNullable(memory.fencings().get(node));
  }

  /** Returns a verb phrase such as {@code was fenced at …, because …}. */
  static String describe(Fencing fencing) {
    return (fencing.isConfirmed() ? "was confirmed to be off by an operator at " : "was fenced at ")
        + date(fencing.time())
        + (fencing.reason().isEmpty() || fencing.isConfirmed()
            ? ""
            : ", because " + fencing.reason());
  }

  /** Writes a time in milliseconds since 1970 as reports do. */
  static String date(long millis) {
    return DATE.format(Instant.ofEpochMilli(millis));
  }

  /** Returns a clause with the fencing or shutdown since which a node is offline. */
  Optional<String> describeAbsence(String node) {
    boolean wasShutDown =
        memory.locations().values().stream()
            .anyMatch(
                location ->
                    (location.node().equals(node) && location.departure() == MoveCause.SHUTDOWN)
                        || lastMove(location)
                            .filter(
                                move ->
                                    move.source().equals(node)
                                        && move.cause() == MoveCause.SHUTDOWN)
                            .isPresent());
    return findFencing(node)
        .filter(fencing -> fencing.returnedAt() == null)
        .map(fencing -> node + " " + describe(fencing))
        .or(() -> wasShutDown ? Optional.of(node + " was shut down") : Optional.empty());
  }

  private static Optional<Move> lastMove(Location location) {
    return location.moves().stream().reduce((earlier, later) -> later);
  }

  /**
   * Adds the event that brought a primitive or its promoted role to a node.
   *
   * @param present why it stays there
   * @param couldReturn whether it could be on a node now, were it not for its stickiness
   */
  Reason addMove(
      Reason present,
      ResourceAssessment primitive,
      Role role,
      String node,
      Predicate<String> couldReturn) {
    return findLocation(primitive, role)
        .flatMap(PastEventWording::lastMove)
        .filter(
            move ->
                move.target().equals(node)
                    && move.cause() != MoveCause.PLACEMENT
                    && couldReturn.test(move.source()))
        .map(
            move ->
                present.reworded(
                    "it moved there at %s, after %s; it stays, because %s"
                        .formatted(
                            date(move.time()), describeCause(move, primitive), present.text())))
        .orElse(present);
  }

  private Optional<Location> findLocation(ResourceAssessment primitive, Role role) {
    return Optional.ofNullable(
            memory.locations().get(role == Role.PROMOTED ? primitive.baseName() : primitive.id()))
        .filter(location -> location.role() == role);
  }

  /** Returns whether a primitive already had its role on a node when another node was fenced. */
  boolean wasThereBeforeFencing(
      ResourceAssessment primitive, Role role, String node, String other) {
    return findLocation(primitive, role)
        .filter(location -> location.node().equals(node))
        .flatMap(
            location ->
                findFencing(other)
                    .filter(
                        fencing ->
                            fencing.returnedAt() == null && fencing.time() > location.since()))
        .isPresent();
  }

  /**
   * Keeps a later fencing from reading as the cause of a placement.
   *
   * @param obstacles why no other node is possible
   */
  Reason addArrival(
      Reason obstacles, ResourceAssessment primitive, Role role, String node, Set<String> others) {
    return findLocation(primitive, role)
        .filter(
            location ->
                others.stream()
                    .anyMatch(other -> wasThereBeforeFencing(primitive, role, node, other)))
        .map(
            location ->
                obstacles.reworded(
                    "it has been there since %s, and no other node is possible now: %s"
                        .formatted(date(location.since()), obstacles.text())))
        .orElse(obstacles);
  }

  private String describeCause(Move move, ResourceAssessment primitive) {
    String source = move.source();
    return switch (move.cause()) {
      case NODE_LOST ->
          findFencing(source)
              .filter(fencing -> fencing.time() <= move.time())
              .map(fencing -> source + " " + describe(fencing))
              .orElse(source + " was lost");
      case FAILURE ->
          context
              .decision
              .assessment()
              .findNode(source)
              .flatMap(node -> context.wording.findLastFailure(primitive.id(), node.id()))
              .or(
                  () ->
                      findFencing(source)
                          .filter(
                              fencing ->
                                  fencing.time() <= move.time()
                                      && (fencing.returnedAt() == null
                                          || fencing.returnedAt() >= move.time()))
                          .map(fencing -> source + " " + describe(fencing)))
              .orElse("it or a colocated resource failed on " + source);
      case STANDBY -> source + " was put into standby";
      case SHUTDOWN -> source + " was shut down";
      case OPERATOR -> "an operator moved it or a colocated resource from " + source;
      case PLACEMENT -> "its scores changed";
    };
  }
}
