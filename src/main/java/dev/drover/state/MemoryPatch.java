package dev.drover.state;

import dev.drover.model.signer.SignerRecord;
import dev.drover.model.status.ClockLag;
import dev.drover.model.status.ClusterMemory;
import dev.drover.model.status.ClusterMemory.Fencing;
import dev.drover.model.status.ClusterMemory.Location;
import dev.drover.model.status.ClusterMemory.SkippedWaits;
import dev.drover.model.status.DefaultMonitor;
import dev.drover.model.status.Destination;
import dev.drover.model.status.RememberedAttributes;
import dev.drover.model.status.RememberedStart;
import dev.drover.model.status.TrackedCondition;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The changes of the cluster's memory; a part is null if it has not changed.
 *
 * @param signers all records, changed or not; null if there are none. So an entry in data of
 *     release 0.5.0, which has not kept them up to date, erases them.
 */
public record MemoryPatch(
    @Nullable MapPatch<Fencing> fencings,
    @Nullable MapPatch<Location> locations,
    @Nullable MapPatch<RememberedAttributes> attributes,
    @Nullable MapPatch<SkippedWaits> skippedWaits,
    @Nullable MapPatch<Long> reboots,
    @Nullable ClockLag clockLag,
    @Nullable MapPatch<TrackedCondition> conditions,
    @Nullable MapPatch<Destination> destinations,
    @Nullable MapPatch<RememberedStart> starts,
    @Nullable Map<String, SignerRecord> signers,
    @Nullable MapPatch<DefaultMonitor> monitors) {

  /**
   * The changes of one map.
   *
   * @param changed the entries that are new or have changed
   * @param retained the keys of all entries that are not removed; null if none is removed
   */
  public record MapPatch<V>(Map<String, V> changed, @Nullable List<String> retained) {
    /** Returns the changes; all entries if {@code before} is null. */
    static <V> @Nullable MapPatch<V> between(
        @Nullable Map<String, V> before, Map<String, V> after) {
      if (after.equals(before)) {
        return null;
      }
      Map<String, V> changed = new TreeMap<>();
      after.forEach((key, value) -> {
        if (before == null || !value.equals(before.get(key))) {
          changed.put(key, value);
        }
      });
      boolean removesNone = before != null && after.keySet().containsAll(before.keySet());
      return new MapPatch<>(
          changed, removesNone ? null : after.keySet().stream().sorted().toList());
    }

    static <V> Map<String, V> apply(@Nullable MapPatch<V> patch, Map<String, V> before) {
      if (patch == null) {
        return before;
      }
      Map<String, V> after = new TreeMap<>(before);
      if (patch.retained != null) {
        after.keySet().retainAll(Set.copyOf(patch.retained));
      }
      after.putAll(patch.changed);
      return after;
    }

    static <V> @Nullable MapPatch<V> half(@Nullable MapPatch<V> patch, boolean isFirst) {
      if (patch == null) {
        return null;
      }
      int middle = patch.changed.size() / 2;
      Map<String, V> half = new TreeMap<>();
      patch.changed.entrySet().stream()
          .skip(isFirst ? 0 : middle)
          .limit(isFirst ? middle : Long.MAX_VALUE)
          .forEach(entry -> half.put(entry.getKey(), entry.getValue()));
      return new MapPatch<>(half, isFirst ? patch.retained : null);
    }

    static boolean canSplit(@Nullable MapPatch<?> patch) {
      return patch != null && patch.changed.size() > 1;
    }
  }

  /**
   * Creates the patch that turns one memory into another.
   *
   * @param before null for a patch that gives the same result for any memory
   * @return null if the memory is empty afterwards
   */
  static @Nullable MemoryPatch between(@Nullable ClusterMemory before, ClusterMemory after) {
    if (after.equals(ClusterMemory.EMPTY)) {
      return null;
    }
    return new MemoryPatch(
        MapPatch.between(before == null ? null : before.fencings(), after.fencings()),
        MapPatch.between(before == null ? null : before.locations(), after.locations()),
        MapPatch.between(before == null ? null : before.attributes(), after.attributes()),
        MapPatch.between(before == null ? null : before.skippedWaits(), after.skippedWaits()),
        MapPatch.between(before == null ? null : before.reboots(), after.reboots()),
        before != null && before.clockLag().equals(after.clockLag()) ? null : after.clockLag(),
        MapPatch.between(before == null ? null : conditionsOf(before), conditionsOf(after)),
        betweenDestinations(before, after),
        MapPatch.between(before == null ? null : startsOf(before), startsOf(after)),
        after.signers(),
        MapPatch.between(before == null ? null : monitorsOf(before), monitorsOf(after)));
  }

  private static @Nullable MapPatch<Destination> betweenDestinations(
      @Nullable ClusterMemory before, ClusterMemory after) {
    return MapPatch.between(before == null ? null : destinationsOf(before), destinationsOf(after));
  }

  private static Map<String, Destination> destinationsOf(ClusterMemory memory) {
    return Objects.requireNonNullElse(memory.destinations(), Map.of());
  }

  private static Map<String, RememberedStart> startsOf(ClusterMemory memory) {
    return Objects.requireNonNullElse(memory.starts(), Map.of());
  }

  private static Map<String, TrackedCondition> conditionsOf(ClusterMemory memory) {
    return Objects.requireNonNullElse(memory.conditions(), Map.of());
  }

  private static Map<String, DefaultMonitor> monitorsOf(ClusterMemory memory) {
    return Objects.requireNonNullElse(memory.monitors(), Map.of());
  }

  ClusterMemory applyTo(ClusterMemory before) {
    Map<String, TrackedCondition> tracked = MapPatch.apply(conditions, conditionsOf(before));
    Map<String, Destination> planned = MapPatch.apply(destinations, destinationsOf(before));
    Map<String, RememberedStart> started = MapPatch.apply(starts, startsOf(before));
    Map<String, DefaultMonitor> monitored = MapPatch.apply(monitors, monitorsOf(before));
    return new ClusterMemory(
        MapPatch.apply(fencings, before.fencings()),
        MapPatch.apply(locations, before.locations()),
        MapPatch.apply(attributes, before.attributes()),
        MapPatch.apply(skippedWaits, before.skippedWaits()),
        MapPatch.apply(reboots, before.reboots()),
        clockLag == null ? before.clockLag() : clockLag,
        tracked.isEmpty() ? null : tracked,
        planned.isEmpty() ? null : planned,
        started.isEmpty() ? null : started,
        null,
        signers,
        monitored.isEmpty() ? null : monitored);
  }

  boolean canSplit() {
    return MapPatch.canSplit(fencings)
        || MapPatch.canSplit(locations)
        || MapPatch.canSplit(attributes)
        || MapPatch.canSplit(skippedWaits)
        || MapPatch.canSplit(reboots)
        || MapPatch.canSplit(conditions)
        || MapPatch.canSplit(destinations)
        || MapPatch.canSplit(starts)
        || MapPatch.canSplit(monitors);
  }

  MemoryPatch half(boolean isFirst) {
    return new MemoryPatch(
        MapPatch.half(fencings, isFirst),
        MapPatch.half(locations, isFirst),
        MapPatch.half(attributes, isFirst),
        MapPatch.half(skippedWaits, isFirst),
        MapPatch.half(reboots, isFirst),
        clockLag,
        MapPatch.half(conditions, isFirst),
        MapPatch.half(destinations, isFirst),
        MapPatch.half(starts, isFirst),
        signers,
        MapPatch.half(monitors, isFirst));
  }
}
