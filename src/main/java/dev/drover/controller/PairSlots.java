package dev.drover.controller;

import dev.drover.devices.FencingDevice;
import dev.drover.devices.FencingDeviceReader.ParsedDevice;
import dev.drover.fencing.slots.FencingSlot;
import dev.drover.fencing.slots.MeasuredTimes;
import dev.drover.fencing.slots.SlotPlan;
import dev.drover.fencing.slots.SlotTerms;
import dev.drover.fencing.slots.SlotTimetable;
import dev.drover.model.DurationParser;
import dev.drover.model.config.Secrets;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.PairTakeover;
import dev.drover.protocol.FencingAssignment;
import dev.drover.scheduler.facts.FencingTopologyBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Derives the fencing slots of a pair from its state, for the daemon and the simulator. */
public final class PairSlots {
  /** The time in which two members connect again after their network has returned. */
  public static final Duration RECONNECT_TIME = Duration.ofSeconds(5);

  /** The hash of the devices has few bits, because parameters may be private. */
  private static final int HASH_MASK = 0xFFFF;

  private final ClusterState state;
  private final List<String> members;
  private final Instant now;

  /** Creates the view of a state with two members. */
  public PairSlots(ClusterState state, List<String> members, Instant now) {
    this.state = state;
    this.members = members.stream().sorted().toList();
    this.now = now;
  }

  /**
   * Returns the plan that suits the present services and devices.
   *
   * @param favoured the choice of the rules; null for a tie, which changes nothing
   * @param leadMs see {@link SlotPlan#leadMs}
   * @param skew by how much the members' last contacts can differ
   */
  public SlotPlan goal(@Nullable String favoured, long leadMs, Duration skew) {
    String member =
        Stream.of(favoured, SlotPlan.in(state).favoured(), members.get(0))
            .filter(name -> name != null && members.contains(name))
            .findFirst()
            .orElseThrow();
    FencingSlot slot =
        members.stream()
            .map(this::slotFor)
            .reduce(new FencingSlot(skew.toMillis(), 0, 0), FencingSlot::covering);
    return SlotPlan.favour(member, slot.stretchedTo(statedDelay().toMillis()), leadMs);
  }

  /** A level that is used only after another has failed is hardly ever measured. */
  private FencingSlot slotFor(String target) {
    FencingSlot measured = timesOf(target).slot();
    return hasFallback(target) ? measured.covering(FencingSlot.UNMEASURED) : measured;
  }

  private boolean hasFallback(String target) {
    List<List<String>> levels = FencingTopologyBuilder.build(state, now).levelsFor(target);
    long candidates =
        FencingDevice.withoutObservers(devices()).stream()
            .map(device -> device.options().hosts())
            .filter(hosts -> !hosts.isSpecified() || hosts.contains(target))
            .count();
    return levels.size() > 1 || candidates > (levels.isEmpty() ? 1 : levels.get(0).size());
  }

  /** Describes the agreed plan; empty while it favours nobody, or no device could carry it out. */
  public Optional<PairTakeover> describe() {
    SlotPlan plan = SlotPlan.in(state);
    String favoured = plan.favoured();
    if (favoured == null || !members.contains(favoured) || devices().isEmpty()) {
      return Optional.empty();
    }
    Duration slot = Duration.ofMillis(plan.first().lengthMs());
    return Optional.of(
        new PairTakeover(
            favoured,
            members.get(1 - members.indexOf(favoured)),
            slot,
            statedDelay(),
            members.stream()
                .filter(member ->
                    timesOf(member).latest().isEmpty()
                        && members.stream().noneMatch(this::hasFallback))
                .toList()));
  }

  /** Returns the times that the present devices have taken to fence a member. */
  public MeasuredTimes timesOf(String member) {
    int hash = hashOfDevices();
    return state
        .status()
        .findNode(member)
        .map(node -> node.get(MeasuredTimes.FLAG))
        .filter(times -> times.devices() == hash)
        .orElse(new MeasuredTimes(hash, List.of()));
  }

  private int hashOfDevices() {
    Map<String, String> settings = new TreeMap<>();
    for (FencingDevice device : devices()) {
      Map<String, String> parameters = new TreeMap<>(device.withoutDelayOfAgent().parameters());
      parameters.keySet().removeIf(Secrets::isSecretName);
      settings.put(device.id(), device.agent() + parameters);
    }
    return settings.toString().hashCode() & HASH_MASK;
  }

  private List<FencingDevice> devices() {
    return FencingTopologyBuilder.devices(state.configuration(), now)
        .map(ParsedDevice::device)
        .toList();
  }

  /** Returns the longest delay that the configuration states to decide a race. */
  private Duration statedDelay() {
    return Stream.concat(Stream.of(turns().delay()), devices().stream().map(PairSlots::delayOf))
        .max(Duration::compareTo)
        .orElseThrow();
  }

  private static Duration delayOf(FencingDevice device) {
    String ofAgent = device.parameters().getOrDefault(FencingDevice.AGENT_DELAY, "0");
    return device.options().delay().longest().plusMillis(DurationParser.parseMillisOrZero(ofAgent));
  }

  private FencingTurns turns() {
    return FencingTurns.of(state.configuration(), members, now);
  }

  /**
   * Returns what a member keeps to while it fences the other one.
   *
   * @param planned the fencing with the delay of the rules
   * @param timeMs the present time, as the timetable counts
   * @param restartTime the most that a daemon needs from its exit until it gives up its partner
   * @param partnerRestart how long the partner's daemon may still need for that
   */
  public SlotTerms terms(
      SlotPlan plan,
      FencingAssignment planned,
      long timeMs,
      Duration restartTime,
      Duration partnerRestart) {
    boolean isFirstByName = planned.target().equals(members.get(1));
    boolean isFavoured = plan.favours(members.get(isFirstByName ? 0 : 1));
    Duration hold =
        plan.kind() == SlotPlan.Kind.BRIDGE
            ? turns().round().multipliedBy(3).plus(restartTime)
            : Duration.ZERO;
    Duration delay = Duration.ofMillis(planned.delayMs());
    Duration fixed = delay.minus(planned.skippableDelay());
    // Any delay other than that by priority may hold up the partner as well.
    Duration ofPartner = delay.equals(turns().delay()) ? Duration.ZERO : delay;
    // If the favoured member waited for a new daemon, that daemon could fence it first.
    Duration grace =
        isFavoured ? Duration.ZERO : Collections.max(List.of(ofPartner, partnerRestart));
    return new SlotTerms(
        new SlotTimetable(
            plan, isFavoured, isFirstByName, RECONNECT_TIME.toMillis(), hold.toMillis()),
        grace.toMillis(),
        timeMs + delay.toMillis(),
        timeMs + fixed.toMillis());
  }
}
