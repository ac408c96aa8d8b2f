package dev.drover.fencing;

import dev.drover.executor.process.TaskTimer;
import dev.drover.fencing.LevelGate.Admission;
import dev.drover.fencing.device.PowerAnswer;
import dev.drover.fencing.slots.DeviceTimes;
import dev.drover.fencing.slots.SlotEvent;
import dev.drover.fencing.slots.SlotWait;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/** Feeds the {@link SlotWait} of one level, and carries out its effects. On the timer only. */
final class WatchedLevel {
  private final LevelProbe probe;
  private final TaskTimer timer;
  private final LongSupplier slotTime;
  private final Runnable onAnswer;
  private SlotWait wait;
  private Duration lastTick;
  private CompletableFuture<Void> deadline = new CompletableFuture<>();
  private Duration calledAt = Duration.ZERO;
  private long latestAnswerMs;
  private String silence = "it does not answer in time";
  private boolean hasFailedCall;

  /** Counts the queries, because only the latest one counts. */
  private int queryCount;

  WatchedLevel(
      SlotWait wait, LevelProbe probe, TaskTimer timer, LongSupplier slotTime, Runnable onAnswer) {
    this.wait = wait;
    this.probe = probe;
    this.timer = timer;
    this.slotTime = slotTime;
    this.onAnswer = onAnswer;
    this.lastTick = timer.now();
  }

  SlotWait state() {
    return wait;
  }

  /** Returns why the devices count as silent. */
  String silence() {
    return silence;
  }

  /** Whether the devices report the node as off, and a call can be expected to confirm that. */
  boolean canConfirmOff() {
    return wait.isPartnerOff() && !hasFailedCall;
  }

  /** Lets time pass, and returns the admission if the devices are to be called now. */
  Optional<Admission> tick(long timeMs, boolean hasNetwork, boolean isWanted) {
    long elapsedMs = timer.now().minus(lastTick).toMillis();
    lastTick = lastTick.plusMillis(elapsedMs);
    boolean isOff = wait.isPartnerOff();
    SlotWait.Step step = wait.on(new SlotEvent.Tick(timeMs, elapsedMs, hasNetwork, isWanted));
    wait = step.next();
    return switch (step.effect()) {
      case NONE -> Optional.empty();
      case ASK -> {
        ask(++queryCount, timer.now());
        yield Optional.empty();
      }
      case CALL -> {
        stopAsking();
        calledAt = timer.now();
        deadline = new CompletableFuture<>();
        yield Optional.of(new Admission(null, isOff, deadline));
      }
      case KILL_AGENT -> {
        deadline.complete(null);
        yield Optional.empty();
      }
    };
  }

  private void ask(int count, Duration askedAt) {
    var unused =
        probe
            .ask()
            .thenAccept(
                answer -> timer.schedule(Duration.ZERO, () -> answered(count, askedAt, answer)));
  }

  private void answered(int count, Duration askedAt, PowerAnswer answer) {
    if (count != queryCount) {
      return;
    }
    if (answer.kind() == PowerAnswer.Kind.INTERRUPTED) {
      ask(count, askedAt);
      return;
    }
    if (answer.kind() == PowerAnswer.Kind.SILENT) {
      silence = answer.reason();
      learn(new SlotEvent.QueryFailed(slotTime.getAsLong()));
    } else {
      latestAnswerMs = timer.now().minus(askedAt).toMillis();
      probe.answeredAfter(Duration.ofMillis(latestAnswerMs));
      learn(new SlotEvent.Answered(latestAnswerMs, answer.kind() == PowerAnswer.Kind.OFF));
    }
    onAnswer.run();
  }

  /** Handles the end of the calls. Returns their times if they have turned off a running node. */
  Optional<DeviceTimes> callsEnded(boolean haveSucceeded) {
    // An agent that was killed may have cut the power all the same.
    hasFailedCall = !haveSucceeded && !deadline.isDone();
    learn(new SlotEvent.CallEnded());
    return haveSucceeded && probe.isSeenOn()
        ? Optional.of(new DeviceTimes(latestAnswerMs, timer.now().minus(calledAt).toMillis()))
        : Optional.empty();
  }

  private void learn(SlotEvent event) {
    wait = wait.on(event).next();
  }

  void stopAsking() {
    queryCount++;
    probe.cancel();
  }
}
