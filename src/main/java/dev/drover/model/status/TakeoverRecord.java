package dev.drover.model.status;

import dev.drover.model.Role;
import dev.drover.model.fact.MoveCause;
import dev.drover.model.status.ClusterMemory.Location;
import dev.drover.model.status.ClusterMemory.Move;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * States whether a service has ever run on the node that would take it over. For a promotable
 * clone, only the promoted role counts.
 *
 * @param lastRun when it arrived on the next node, or else when it last started on this one; null
 *     if the cluster remembers neither
 * @param hasFailed whether it has left that node because of a failure
 * @param hasMoved whether the time is that of a move
 * @param isPromotion whether this is about the promoted role
 */
public record TakeoverRecord(
    String node,
    @Nullable Instant lastRun,
    boolean hasFailed,
    boolean hasMoved,
    boolean isPromotion) {

  /**
   * Looks a service up in the memory. Its part with the oldest run counts, because an address may
   * have started where the program has not.
   *
   * @return empty if the memory follows no part, as for a clone whose instances do not move
   */
  public static Optional<TakeoverRecord> find(
      Collection<String> primitives, String node, ClusterMemory memory) {
    List<TakeoverRecord> parts =
        primitives.stream()
            .filter(memory.locations()::containsKey)
            .map(primitive -> ofPart(primitive, node, memory))
            .toList();
    boolean hasFailed = parts.stream().anyMatch(TakeoverRecord::hasFailed);
    return parts.stream()
        .min(
            Comparator.comparing(
                TakeoverRecord::lastRun, Comparator.nullsFirst(Comparator.naturalOrder())))
        .map(oldest ->
            new TakeoverRecord(
                node, oldest.lastRun, hasFailed, oldest.hasMoved, oldest.isPromotion));
  }

  private static TakeoverRecord ofPart(String primitive, String node, ClusterMemory memory) {
    Location location = Objects.requireNonNull(memory.locations().get(primitive));
    Optional<Move> departure =
        location.moves().stream()
            .filter(move -> move.source().equals(node))
            .reduce((earlier, later) -> later);
    // Only the latest moves are kept, but the last start on each node.
    Optional<Long> start =
        memory.lastStarts().stream()
            .filter(each -> each.resource().equals(primitive) && each.node().equals(node))
            .filter(each -> location.role() != Role.PROMOTED)
            .map(RememberedStart::time)
            .findFirst();
    Instant lastRun =
        departure
            .map(Move::time)
            .or(() -> start)
            .map(time -> Instant.ofEpochMilli(memory.clockLag().toPresentClock(time)))
            .orElse(null);
    return new TakeoverRecord(
        node,
        lastRun,
        departure.filter(move -> move.cause() == MoveCause.FAILURE).isPresent(),
        departure.isPresent(),
        location.role() == Role.PROMOTED);
  }
}
