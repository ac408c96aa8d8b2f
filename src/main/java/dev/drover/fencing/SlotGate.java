package dev.drover.fencing;

import dev.drover.devices.FencingDevice;
import dev.drover.executor.process.TaskTimer;
import dev.drover.fencing.device.PowerStatusQueries;
import dev.drover.fencing.slots.SlotTerms;
import dev.drover.fencing.slots.SlotWait;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Admits a level only in this member's slots, for all attempts to fence its lost partner. It
 * watches all levels from the beginning, so that a silent one does not cost the next one its slot.
 * The state belongs to the timer, whose tasks must run one after the other.
 */
public final class SlotGate implements LevelGate {
  /** Port: what the member knows besides the answers of its devices. Asked on the timer. */
  public interface Surroundings {
    /** Returns the time as the timetable counts. */
    long timeMs();

    /** Whether a {@code reach} address answers, or none is configured. */
    boolean hasNetwork();

    /** Whether the partner may be back, because this daemon has not run for a while. */
    boolean isCatchingUp();
  }

  private record Request(WatchedLevel level, CompletableFuture<Admission> admission) {}

  private static final Duration TICK = Duration.ofMillis(50);

  private final String node;
  private final SlotTerms terms;
  private final Surroundings surroundings;
  private final PowerStatusQueries queries;
  private final TaskTimer timer;
  private final GateListener listener;
  private final Map<List<FencingDevice>, WatchedLevel> levels = new LinkedHashMap<>();
  private @Nullable Request waiting;
  private @Nullable WatchedLevel admitted;
  private boolean isClosed;

  /** Creates a gate that watches no level yet. */
  public SlotGate(
      String node,
      SlotTerms terms,
      Surroundings surroundings,
      PowerStatusQueries queries,
      TaskTimer timer,
      GateListener listener) {
    this.node = node;
    this.terms = terms;
    this.surroundings = surroundings;
    this.queries = queries;
    this.timer = timer;
    this.listener = listener;
  }

  @Override
  public boolean replacesDelays() {
    return true;
  }

  @Override
  public void expect(List<FencingDevice> level) {
    runOnTimer(() -> watch(level));
  }

  @Override
  public CompletableFuture<Admission> admit(List<FencingDevice> level) {
    CompletableFuture<Admission> admission = new CompletableFuture<>();
    runOnTimer(() -> {
      waiting = new Request(watch(level), admission);
      step();
    });
    return admission;
  }

  @Override
  public void levelEnded(boolean hasSucceeded) {
    runOnTimer(() -> {
      if (admitted != null) {
        admitted.callsEnded(hasSucceeded).ifPresent(times -> listener.measured(node, times));
        admitted = null;
      }
      if (hasSucceeded) {
        close();
      }
    });
  }

  @Override
  public void turningOnFailed(String reason) {
    listener.turningOnFailed(node, reason);
  }

  /** Ends the queries, and admits nothing more. On the timer only. */
  public void close() {
    if (!isClosed) {
      isClosed = true;
      levels.values().forEach(WatchedLevel::stopAsking);
    }
  }

  private void runOnTimer(Runnable task) {
    timer.schedule(Duration.ZERO, task);
  }

  private WatchedLevel watch(List<FencingDevice> level) {
    if (levels.isEmpty()) {
      runOnTimer(this::keepStepping);
    }
    return levels.computeIfAbsent(
        level,
        devices ->
            new WatchedLevel(
                SlotWait.begin(terms.timetable(), surroundings.timeMs(), terms.graceMs()),
                new LevelProbe(queries, devices, node, expectedAnswerTime()),
                timer,
                surroundings::timeMs,
                this::step));
  }

  private Duration expectedAnswerTime() {
    return Duration.ofMillis(terms.timetable().plan().first().statusMs());
  }

  private void keepStepping() {
    step();
    if (!isClosed) {
      timer.schedule(TICK, this::keepStepping);
    }
  }

  private void step() {
    if (isClosed) {
      answer(Admission.refused("the request was cancelled"));
      return;
    }
    long time = surroundings.timeMs();
    for (WatchedLevel level : levels.values()) {
      boolean isWanted = waiting != null && waiting.level() == level && isDue(level, time);
      Optional<Admission> admission = level.tick(time, surroundings.hasNetwork(), isWanted);
      if (admission.isPresent()) {
        admitted = level;
        answer(admission.get());
      }
    }
    if (waiting != null) {
      findReasonToSkip(waiting.level(), time).map(Admission::refused).ifPresent(this::answer);
    }
  }

  private boolean isDue(WatchedLevel level, long time) {
    return terms.isDue(time, level.state().isPartnerOff()) && !surroundings.isCatchingUp();
  }

  private Optional<String> findReasonToSkip(WatchedLevel level, long time) {
    List<WatchedLevel> all = List.copyOf(levels.values());
    boolean canOtherConfirm =
        all.stream().anyMatch(other -> other.canConfirmOff() && isDue(other, time));
    if (canOtherConfirm && !level.state().isPartnerOff()) {
      return Optional.of("another device reports that the power is off");
    }
    boolean isLaterOneReady =
        all.stream()
            .skip(all.indexOf(level) + 1L)
            .anyMatch(later -> later.state().mayCall(time) && isDue(later, time));
    boolean isOutOfTime = isLaterOneReady || level.state().isSlotMissed(time);
    return isOutOfTime && level.state().isDeviceSilent()
        ? Optional.of("the device failed a query: " + level.silence())
        : Optional.empty();
  }

  private void answer(Admission admission) {
    Request answered = waiting;
    waiting = null;
    if (answered != null) {
      answered.admission().complete(admission);
    }
  }
}
