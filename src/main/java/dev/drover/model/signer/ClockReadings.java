package dev.drover.model.signer;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a leader knows about the clocks at one moment.
 *
 * @param now its wall clock, in milliseconds since 1970
 * @param leader its name; null in a simulation, and for a node that decides alone
 * @param clocks its own clocks, and those that it has measured, by node name
 * @param nodes the names of all nodes of the cluster
 * @param quietMs for how long it has certainly seen no new block report in the replicated state
 */
public record ClockReadings(
    long now,
    @Nullable String leader,
    Map<String, NodeClock> clocks,
    List<String> nodes,
    long quietMs) {

  /** Creates the readings of a clock that never jumps, and is compared with no other. */
  public static ClockReadings at(Instant now) {
    return new ClockReadings(now.toEpochMilli(), null, Map.of(), List.of(), 0);
  }

  /** Returns these readings for a record that begins now, and so may have unreplicated reports. */
  public ClockReadings withoutQuietTime() {
    return new ClockReadings(now, leader, clocks, nodes, 0);
  }
}
