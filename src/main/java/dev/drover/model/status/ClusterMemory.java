package dev.drover.model.status;

import dev.drover.model.Role;
import dev.drover.model.fact.MoveCause;
import dev.drover.model.signer.SignerRecord;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Holds the past events that rules can read. All times are in milliseconds since 1970.
 *
 * @param fencings the last fencing of each node, by node name
 * @param locations where each primitive ran last, by the name that its agent gets
 * @param attributes the last values of each node's transient attributes, by node name
 * @param skippedWaits the waits that an operator has ended, by the resource that they name
 * @param reboots when each node last came back from an unexpected reboot, by node name
 * @param clockLag converts the times to the present clock
 * @param conditions the conditions that rules have concluded; null if there are none
 * @param destinations where the running transition starts and promotes primitives, by {@link
 *     Destination#key}; null if nowhere. Data of release 0.4.0 and earlier lacks them.
 * @param starts the last start of each primitive on each node, by {@link RememberedStart#key}; null
 *     if there is none. Data of release 0.4.0 and earlier lacks them.
 * @param guarded what may not start, in a decision in place of a failed policy; never replicated
 * @param signers the state of each handover, by the name of its primitive; null if there is none.
 *     The {@link #clockLag} does not apply to it, because its times are compared with those of
 *     blocks.
 * @param monitors the monitors that primitives have by default, by {@link DefaultMonitor#key}; null
 *     if none has had a result
 */
public record ClusterMemory(
    Map<String, Fencing> fencings,
    Map<String, Location> locations,
    Map<String, RememberedAttributes> attributes,
    Map<String, SkippedWaits> skippedWaits,
    Map<String, Long> reboots,
    ClockLag clockLag,
    @Nullable Map<String, TrackedCondition> conditions,
    @Nullable Map<String, Destination> destinations,
    @Nullable Map<String, RememberedStart> starts,
    @Nullable GuardedResources guarded,
    @Nullable Map<String, SignerRecord> signers,
    @Nullable Map<String, DefaultMonitor> monitors) {
  /** The memory of a new cluster. */
  public static final ClusterMemory EMPTY =
      new ClusterMemory(
          Map.of(),
          Map.of(),
          Map.of(),
          Map.of(),
          Map.of(),
          ClockLag.NONE,
          null,
          null,
          null,
          null,
          null,
          null);

  /** The number of moves that are kept of each primitive. */
  public static final int MAX_MOVES = 10;

  /** The number of skipped waits that are kept of each resource. */
  static final int MAX_SKIPPED_WAITS = 100;

  /** The number of characters that are kept of each text about a fencing or move. */
  static final int MAX_TEXT_LENGTH = 200;

  /**
   * A fencing that succeeded, or a confirmation that the node is off.
   *
   * @param reason why the node was fenced
   * @param result how the node is known to be off, such as by which device
   * @param returnedAt when the node joined the cluster again; null if it has not
   * @param isConfirmed whether an operator has confirmed that the node is off, in place of fencing
   */
  public record Fencing(
      long time, String reason, String result, @Nullable Long returnedAt, boolean isConfirmed) {
    /** Creates the fencing of a node that has not returned. */
    public Fencing(long time, String reason, String result) {
      this(time, reason, result, null, false);
    }

    public Fencing {
      reason = shorten(reason);
      result = shorten(result);
    }

    private static String shorten(String text) {
      return text.codePointCount(0, text.length()) <= MAX_TEXT_LENGTH
          ? text
          : text.substring(0, text.offsetByCodePoints(0, MAX_TEXT_LENGTH));
    }
  }

  /**
   * The node on which a primitive has or last had a role.
   *
   * @param role started, or promoted for a promotable clone
   * @param departure why it is leaving or has left the node; null while it stays
   * @param moves the latest moves, oldest first
   * @param reason what makes it leave or restart, as in {@link Move}; null if that is not known
   * @param restart its last restart on this node that no failure of its own has caused; null if
   *     there is none
   */
  public record Location(
      Role role,
      String node,
      long since,
      @Nullable MoveCause departure,
      List<Move> moves,
      @Nullable String reason,
      @Nullable Move restart) {
    public Location {
      moves = List.copyOf(moves.subList(Math.max(0, moves.size() - MAX_MOVES), moves.size()));
      reason = reason == null ? null : Fencing.shorten(reason);
    }

    /** Creates a location without a reason to leave, and without a restart. */
    public Location(
        Role role, String node, long since, @Nullable MoveCause departure, List<Move> moves) {
      this(role, node, since, departure, moves, null, null);
    }

    /** Returns a copy with another departure, whose reason is not known. */
    public Location withDeparture(@Nullable MoveCause cause) {
      return new Location(role, node, since, cause, moves, null, restart);
    }

    /** Returns a copy with another reason to leave or restart. */
    public Location withReason(@Nullable String other) {
      return new Location(role, node, since, departure, moves, other, restart);
    }

    /** Returns the location after a move to another node. */
    public Location movedTo(String target, MoveCause cause, long time) {
      Move move = new Move(time, node, target, cause, cause == MoveCause.PLACEMENT ? reason : null);
      return new Location(
          role, target, time, null, Stream.concat(moves.stream(), Stream.of(move)).toList());
    }

    /** Returns the location after a start or promotion on the same node. */
    public Location restartedAt(long time) {
      return new Location(
          role,
          node,
          since,
          null,
          moves,
          null,
          reason == null ? null : new Move(time, node, node, MoveCause.PLACEMENT, reason));
    }

    /** Returns a copy with another reason for its last restart. */
    public Location withRestartReason(String other) {
      Move last = restart == null ? null : restart.withReason(old -> other);
      return new Location(role, node, since, departure, moves, reason, last);
    }

    /** Returns a copy in which all reasons are rewritten. */
    public Location withReasons(UnaryOperator<String> change) {
      return new Location(
          role,
          node,
          since,
          departure,
          moves.stream().map(move -> move.withReason(change)).toList(),
          reason == null ? null : change.apply(reason),
          restart == null ? null : restart.withReason(change));
    }
  }

  /**
   * A start or promotion on another node than before, or a restart.
   *
   * @param reason what decided if the cause is placement, such as {@code because of the rule "…"};
   *     null if that is not known. Data of release 0.3.0 and earlier lacks it.
   */
  public record Move(
      long time, String source, String target, MoveCause cause, @Nullable String reason) {
    /** Creates a move without a reason. */
    public Move(long time, String source, String target, MoveCause cause) {
      this(time, source, target, cause, null);
    }

    private Move withReason(UnaryOperator<String> change) {
      return reason == null ? this : new Move(time, source, target, cause, change.apply(reason));
    }
  }

  /**
   * The waits of one resource that an operator has ended. A later wait has another end, and
   * applies.
   *
   * @param ends the times at which they would have ended
   */
  public record SkippedWaits(List<Long> ends) {}

  /** Creates a memory in which no wait was skipped. */
  public static ClusterMemory of(
      Map<String, Fencing> fencings,
      Map<String, Location> locations,
      Map<String, Map<String, RememberedAttributes.Value>> valuesByNode) {
    Map<String, RememberedAttributes> attributes = new TreeMap<>();
    valuesByNode.forEach((node, values) -> attributes.put(node, new RememberedAttributes(values)));
    return new ClusterMemory(
        fencings,
        locations,
        attributes,
        Map.of(),
        Map.of(),
        ClockLag.NONE,
        null,
        null,
        null,
        null,
        null,
        null);
  }

  public Collection<TrackedCondition> trackedConditions() {
    return conditions == null ? List.of() : conditions.values();
  }

  /** Returns the memory with other conditions; this object if they are the same. */
  public ClusterMemory withConditions(Collection<TrackedCondition> all) {
    Map<String, TrackedCondition> byKey = new TreeMap<>();
    all.forEach(condition -> byKey.put(condition.key(), condition));
    Map<String, TrackedCondition> kept = all.isEmpty() ? null : byKey;
    return thisIfEqual(
        new ClusterMemory(
            fencings,
            locations,
            attributes,
            skippedWaits,
            reboots,
            clockLag,
            kept,
            destinations,
            starts,
            guarded,
            signers,
            monitors));
  }

  public Collection<Destination> plannedDestinations() {
    return destinations == null ? List.of() : destinations.values();
  }

  /** Returns the memory with other destinations; this object if they are the same. */
  public ClusterMemory withDestinations(Collection<Destination> all) {
    Map<String, Destination> byKey = new TreeMap<>();
    all.forEach(destination -> byKey.put(destination.key(), destination));
    Map<String, Destination> kept = all.isEmpty() ? null : byKey;
    return Objects.equals(kept, destinations)
        ? this
        : new ClusterMemory(
            fencings,
            locations,
            attributes,
            skippedWaits,
            reboots,
            clockLag,
            conditions,
            kept,
            starts,
            guarded,
            signers,
            monitors);
  }

  public Collection<RememberedStart> lastStarts() {
    return starts == null ? List.of() : starts.values();
  }

  /** Returns the memory after a primitive has started. */
  public ClusterMemory withStart(RememberedStart start) {
    return withStartsByKey(put(starts == null ? Map.of() : starts, start.key(), start));
  }

  /** Returns the memory with other starts. */
  public ClusterMemory withStarts(Collection<RememberedStart> all) {
    Map<String, RememberedStart> byKey = new TreeMap<>();
    all.forEach(start -> byKey.put(start.key(), start));
    return withStartsByKey(byKey);
  }

  /** Forgets all other starts; returns this object if there are none. */
  public ClusterMemory retainStarts(Predicate<RememberedStart> isKept) {
    return lastStarts().stream().allMatch(isKept)
        ? this
        : withStarts(lastStarts().stream().filter(isKept).toList());
  }

  private ClusterMemory withStartsByKey(Map<String, RememberedStart> all) {
    return new ClusterMemory(
        fencings,
        locations,
        attributes,
        skippedWaits,
        reboots,
        clockLag,
        conditions,
        destinations,
        all.isEmpty() ? null : all,
        guarded,
        signers,
        monitors);
  }

  /** Returns the memory for a decision in place of a policy that has failed closed. */
  public ClusterMemory withGuarded(GuardedResources resources) {
    return new ClusterMemory(
        fencings,
        locations,
        attributes,
        skippedWaits,
        reboots,
        clockLag,
        conditions,
        destinations,
        starts,
        resources,
        signers,
        monitors);
  }

  public Map<String, SignerRecord> signerRecords() {
    return signers == null ? Map.of() : signers;
  }

  /** Returns the memory with other records of signers; this object if they are the same. */
  public ClusterMemory withSigners(Map<String, SignerRecord> all) {
    if (all.equals(signerRecords())) {
      return this;
    }
    return new ClusterMemory(
        fencings,
        locations,
        attributes,
        skippedWaits,
        reboots,
        clockLag,
        conditions,
        destinations,
        starts,
        guarded,
        all.isEmpty() ? null : new TreeMap<>(all),
        monitors);
  }

  public Collection<DefaultMonitor> defaultMonitors() {
    return monitors == null ? List.of() : monitors.values();
  }

  public Optional<DefaultMonitor> findDefaultMonitor(String primitive, long intervalMs) {
    String key = DefaultMonitor.unused(primitive, intervalMs).key();
    return Optional.ofNullable(monitors == null ? null : monitors.get(key));
  }

  /** Returns the memory with the state of a monitor; this object if that is no news. */
  public ClusterMemory withDefaultMonitor(DefaultMonitor monitor) {
    return withDefaultMonitors(
        Stream.concat(defaultMonitors().stream(), Stream.of(monitor)).toList());
  }

  /** Returns the memory with other default monitors; this object if they are the same. */
  public ClusterMemory withDefaultMonitors(Collection<DefaultMonitor> all) {
    Map<String, DefaultMonitor> byKey = new TreeMap<>();
    all.forEach(monitor -> byKey.put(monitor.key(), monitor));
    return thisIfEqual(
        new ClusterMemory(
            fencings,
            locations,
            attributes,
            skippedWaits,
            reboots,
            clockLag,
            conditions,
            destinations,
            starts,
            guarded,
            signers,
            all.isEmpty() ? null : byKey));
  }

  /** Forgets the monitors of all other primitives; returns this object if there are none. */
  public ClusterMemory retainDefaultMonitors(Predicate<String> isPrimitive) {
    List<DefaultMonitor> kept =
        defaultMonitors().stream().filter(each -> isPrimitive.test(each.primitive())).toList();
    return kept.size() == defaultMonitors().size() ? this : withDefaultMonitors(kept);
  }

  /** Returns the memory after a node was fenced. */
  public ClusterMemory withFencing(String node, Fencing fencing) {
    Map<String, Fencing> all = put(fencings, node, fencing);
    return new ClusterMemory(
        all,
        locations,
        attributes,
        skippedWaits,
        reboots,
        clockLag,
        conditions,
        destinations,
        starts,
        guarded,
        signers,
        monitors);
  }

  /** Returns the memory after a node came back from an unexpected reboot. */
  public ClusterMemory withReboot(String node, long time) {
    Map<String, Long> all = put(reboots, node, time);
    return new ClusterMemory(
        fencings,
        locations,
        attributes,
        skippedWaits,
        all,
        clockLag,
        conditions,
        destinations,
        starts,
        guarded,
        signers,
        monitors);
  }

  /** Records that a fenced node is in the cluster again; returns this object if that is no news. */
  public ClusterMemory withReturnOf(NodeState node, long now) {
    Fencing last = fencings.get(node.name());
    return last == null || last.returnedAt != null || !node.belongsToCluster()
        ? this
        : withFencing(
            node.name(), new Fencing(last.time, last.reason, last.result, now, last.isConfirmed));
  }

  /** Returns the memory with another location of a primitive. */
  public ClusterMemory withLocation(String resource, Location location) {
    return withLocations(put(locations, resource, location));
  }

  /** Returns the memory with other locations of all primitives. */
  public ClusterMemory withLocations(Map<String, Location> all) {
    return new ClusterMemory(
        fencings,
        all,
        attributes,
        skippedWaits,
        reboots,
        clockLag,
        conditions,
        destinations,
        starts,
        guarded,
        signers,
        monitors);
  }

  /** Returns the memory after an operator has ended a wait of a resource. */
  public ClusterMemory withSkippedWait(String resource, long end) {
    List<Long> earlier = skippedWaits.getOrDefault(resource, new SkippedWaits(List.of())).ends;
    SkippedWaits skipped =
        new SkippedWaits(
            Stream.concat(Stream.of(end), earlier.stream())
                .distinct()
                .limit(MAX_SKIPPED_WAITS)
                .toList());
    Map<String, SkippedWaits> all = put(skippedWaits, resource, skipped);
    return new ClusterMemory(
        fencings,
        locations,
        attributes,
        all,
        reboots,
        clockLag,
        conditions,
        destinations,
        starts,
        guarded,
        signers,
        monitors);
  }

  /** Records the current attributes of a node; returns this object if they have not changed. */
  public ClusterMemory withAttributesOf(NodeState node, long now) {
    RememberedAttributes known = attributes.getOrDefault(node.name(), RememberedAttributes.NONE);
    RememberedAttributes updated = known.update(node, now, clockLag);
    if (updated == known) {
      return this;
    }
    Map<String, RememberedAttributes> all = put(attributes, node.name(), updated);
    return new ClusterMemory(
        fencings,
        locations,
        all,
        skippedWaits,
        reboots,
        clockLag,
        conditions,
        destinations,
        starts,
        guarded,
        signers,
        monitors);
  }

  /** Forgets all other nodes and resources; returns this object if there are none. */
  public ClusterMemory retain(Set<String> nodes, Predicate<String> isResource) {
    return thisIfEqual(
        new ClusterMemory(
            replace(fencings, (node, fencing) -> nodes.contains(node) ? fencing : null),
            replace(
                locations, (resource, location) -> nodes.contains(location.node) ? location : null),
            replace(attributes, (node, values) -> nodes.contains(node) ? values : null),
            replace(
                skippedWaits, (resource, skipped) -> isResource.test(resource) ? skipped : null),
            replace(reboots, (node, time) -> nodes.contains(node) ? time : null),
            clockLag,
            conditions,
            destinations,
            starts,
            guarded,
            signers,
            monitors));
  }

  /**
   * Updates the {@link #clockLag}, and removes skipped waits that are over.
   *
   * @return this object if nothing has changed
   */
  public ClusterMemory at(long now) {
    return at(now, LongStream.empty());
  }

  /** Does the same as {@link #at(long)}, with a lag that also covers other recorded times. */
  public ClusterMemory at(long now, LongStream otherTimes) {
    Map<String, SkippedWaits> waits =
        replace(
            skippedWaits,
            (resource, skipped) ->
                skipped.ends.stream().anyMatch(end -> end > now) ? skipped : null);
    ClockLag lag = clockLag.update(LongStream.concat(times(), otherTimes), now);
    return thisIfEqual(
        new ClusterMemory(
            fencings,
            locations,
            attributes,
            waits,
            reboots,
            lag,
            conditions,
            destinations,
            starts,
            guarded,
            signers,
            monitors));
  }

  private LongStream times() {
    LongStream.Builder times = LongStream.builder();
    fencings.values().forEach(fencing -> times.add(fencing.time));
    reboots.values().forEach(times::add);
    lastStarts().forEach(start -> times.add(start.time()));
    trackedConditions().forEach(condition -> condition.starts().forEach(times::add));
    for (Location location : locations.values()) {
      times.add(location.since);
      location.moves.forEach(move -> times.add(move.time));
    }
    attributes
        .values()
        .forEach(node -> node.values().values().forEach(value -> times.add(value.latestTime())));
    return times.build();
  }

  private ClusterMemory thisIfEqual(ClusterMemory changed) {
    return changed.equals(this) ? this : changed;
  }

  private static <V> Map<String, V> put(Map<String, V> map, String key, V value) {
    Map<String, V> copy = new TreeMap<>(map);
    copy.put(key, value);
    return copy;
  }

  /** Replaces each value, or removes it for null. The map is copied only if a value changes. */
  private static <V> Map<String, V> replace(
      Map<String, V> map, BiFunction<String, V, @Nullable V> change) {
    Map<String, V> result = map;
    for (Map.Entry<String, V> entry : map.entrySet()) {
      V value = change.apply(entry.getKey(), entry.getValue());
      if (value != entry.getValue()) {
        result = result == map ? new TreeMap<>(map) : result;
        result.compute(entry.getKey(), (key, old) -> value);
      }
    }
    return result;
  }
}
