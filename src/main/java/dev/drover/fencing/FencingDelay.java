package dev.drover.fencing;

import dev.drover.devices.FencingDevice;
import dev.drover.executor.process.TaskTimer;
import dev.drover.fencing.device.PowerAnswer;
import dev.drover.fencing.device.PowerAnswer.Kind;
import dev.drover.fencing.device.PowerStatusQueries;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Waits before a fencing level is used, and asks its devices for the node's power status meanwhile.
 * The skippable part of the delay ends when the node is off.
 *
 * <p>A member that reaches no other one may have lost its own network. An agent that it calls then
 * keeps trying, and cuts the power of a healthy node as soon as the network returns. So that member
 * {@linkplain CallPermit#reconnectTime checks its network}: it calls only devices that answer, and
 * its delay for a node with power counts from their first answer.
 *
 * <p>Only tasks of the timer read the answers. So the timer decides when a delay ends, and can
 * postpone that after the daemon was paused.
 *
 * <p>This does not replace {@code reach}. Without it, a healthy machine can still be turned off if
 * its switch port returns later than its device's, if two outages follow each other closely, if the
 * network returns during a second level, or if the agent has no {@code status} action.
 */
final class FencingDelay {
  /**
   * The parts of a delay.
   *
   * @param fixed the first part
   * @param skippable the next part, which ends when the node is off
   * @param ofDevice the last part
   */
  record Parts(Duration fixed, Duration skippable, Duration ofDevice) {
    Duration total() {
      return fixed.plus(skippable).plus(ofDevice);
    }
  }

  /**
   * How a delay has ended.
   *
   * @param isShortened whether a part was skipped, because the node was off
   * @param silence why the devices must not be called; null if they may
   */
  record Outcome(boolean isShortened, @Nullable String silence) {}

  private static final Duration TICK = Duration.ofMillis(100);

  /** The time between an answer and the next query. */
  private static final Duration PAUSE = Duration.ofSeconds(2);

  /** A faster answer needed no retransmission, so the network worked when the query began. */
  private static final Duration PROMPT = Duration.ofSeconds(1);

  /** An answer may take twice as long as the one before, and this time. */
  private static final Duration JITTER = Duration.ofSeconds(3);

  /**
   * If an answer is overdue by at most this time, the other member may not have noticed the outage.
   * Its queries begin at other moments, and agents retransmit only after some seconds.
   */
  private static final Duration BRIEF_OUTAGE = Duration.ofSeconds(6);

  /** An outage that an earlier level or attempt has met counts for so long. */
  private static final Duration SILENCE_MEMORY = Duration.ofMinutes(1);

  /** A device that answers only now and then must still be called. */
  private static final int MAX_RESTARTS = 4;

  /** A status is broken if it fails this often although the device's monitor succeeds. */
  private static final int MAX_STATUS_FAILURES = 2;

  private final TaskTimer timer;
  private final PowerStatusQueries queries;
  private final List<FencingDevice> level;
  private final FencingRequest request;
  private final Parts parts;
  private final Duration reconnectTime;
  private final boolean hasHeadStart;
  private final BooleanSupplier isWanted;
  private final Duration startTime;
  private final CompletableFuture<Outcome> outcome = new CompletableFuture<>();

  private boolean checksNetwork;
  private boolean isShortened;
  private boolean isDue;
  private int restarts;
  private int statusFailures;

  /** The latest power status; null before the first one. */
  private @Nullable Kind status;

  private Duration lastAnswerTime = Duration.ZERO;

  /** When the devices last reported that the node is on; null if they have not, or it is off. */
  private @Nullable Duration seenOnAt;

  private Duration dueAt = Duration.ZERO;

  /** When the running query began; null between two queries. */
  private @Nullable Duration askedAt;

  /** These count the ends and the queries that were scheduled, because only the latest counts. */
  private int endCount;

  private int queryCount;

  /**
   * Creates a delay that has not started.
   *
   * @param reconnectTime zero if this member does not check its network
   * @param hasHeadStart see {@link CallPermit#hasHeadStart}
   * @param isWanted the delay may end early once this returns false
   */
  FencingDelay(
      TaskTimer timer,
      PowerStatusQueries queries,
      List<FencingDevice> level,
      FencingRequest request,
      Parts parts,
      Duration reconnectTime,
      boolean hasHeadStart,
      BooleanSupplier isWanted) {
    this.timer = timer;
    this.queries = queries;
    this.level = level;
    this.request = request;
    this.parts = parts;
    this.reconnectTime = reconnectTime;
    this.hasHeadStart = hasHeadStart;
    this.isWanted = isWanted;
    this.startTime = timer.now();
    this.checksNetwork = !reconnectTime.isZero();
  }

  /** Starts the delay. The future never fails. */
  CompletableFuture<Outcome> start() {
    if (!checksNetwork && parts.total().isZero()) {
      end(null);
      return outcome;
    }
    boolean asksAtOnce = checksNetwork;
    endAfter(parts.total());
    if (asksAtOnce || !parts.skippable().isZero()) {
      askAfter(asksAtOnce ? Duration.ZERO : parts.fixed());
    }
    return outcome;
  }

  private void endAfter(Duration delay) {
    int count = ++endCount;
    isDue = false;
    dueAt = timer.now().plus(delay);
    timer.schedule(
        delay,
        () -> {
          if (count == endCount && !outcome.isDone()) {
            becomeDue();
          }
        });
  }

  private void becomeDue() {
    isDue = true;
    boolean isAnswering = status == Kind.ON || status == Kind.OFF;
    if (!checksNetwork || (isAnswering && (askedAt == null || !isOverdue(since(askedAt))))) {
      end(null);
      return;
    }
    giveUpAfter(callTimeout());
    if (status == Kind.SILENT) {
      // The running query may hang although the device works again.
      level.forEach(queries::cancel);
      askStatus();
    }
  }

  private Duration callTimeout() {
    return level.get(0).options().timeout(request.action(), request.timeout());
  }

  /** A silent device holds up the next level no longer than a call of it would. */
  private void giveUpAfter(Duration timeout) {
    int count = endCount;
    timer.schedule(
        timeout,
        () -> {
          if (count == endCount && statusFailures == 0 && !outcome.isDone()) {
            level.forEach(queries::cancel);
            end("it has not answered for %d s".formatted(timeout.toSeconds()));
          }
        });
  }

  private void end(@Nullable String silence) {
    outcome.complete(new Outcome(isShortened, silence));
  }

  private Duration since(Duration time) {
    return timer.now().minus(time);
  }

  private boolean isOverdue(Duration answerTime) {
    return answerTime.compareTo(lastAnswerTime.multipliedBy(2).plus(JITTER)) > 0;
  }

  private void askAfter(Duration delay) {
    schedule(delay, this::askStatus);
  }

  private void askStatus() {
    Duration now = timer.now();
    askedAt = now;
    queryCount++;
    await(
        queries.askStatus(level, request.node()),
        answer -> statusReceived(answer.kind(), since(now)));
  }

  private void await(CompletableFuture<PowerAnswer> query, Consumer<PowerAnswer> handler) {
    schedule(
        TICK,
        () -> {
          if (query.isDone()) {
            askedAt = null;
            handler.accept(query.join());
          } else {
            await(query, handler);
          }
        });
  }

  /** Runs a step of the present query later, unless the delay has ended by then. */
  private void schedule(Duration delay, Runnable step) {
    int count = queryCount;
    timer.schedule(
        delay,
        () -> {
          if (count != queryCount || outcome.isDone()) {
            return;
          }
          if (isWanted.getAsBoolean()) {
            step.run();
          } else if (checksNetwork) {
            level.forEach(queries::cancel);
            end(null);
          }
        });
  }

  private void statusReceived(Kind next, Duration answerTime) {
    Duration skippedTime = parts.fixed().plus(parts.skippable()).minus(since(startTime));
    boolean isSkippable =
        skippedTime.compareTo(Duration.ZERO) > 0 && skippedTime.compareTo(parts.skippable()) <= 0;
    if (next == Kind.OFF && isSkippable) {
      isShortened = true;
      checksNetwork = false;
      endAfter(parts.ofDevice());
    } else if (!checksNetwork) {
      if (isSkippable || since(startTime).compareTo(parts.fixed()) < 0) {
        askAfter(PAUSE);
      }
    } else if (next == Kind.SILENT) {
      status = next;
      await(queries.askMonitor(level, callTimeout()), this::monitorReceived);
    } else {
      if (next != Kind.INTERRUPTED) {
        deviceAnswered(next, answerTime);
      }
      askAfter(PAUSE);
    }
  }

  private void deviceAnswered(Kind next, Duration answerTime) {
    if (next == Kind.UNSUPPORTED) {
      stopCheckingNetwork();
    } else if (next == Kind.OFF) {
      // During the fixed part, this answer stands for the skippable one, unless the power returns.
      boolean isEarly = since(startTime).compareTo(parts.fixed()) < 0;
      endAt(isEarly ? parts.total().minus(parts.skippable()) : parts.total());
    } else if (status != Kind.ON || isOverdue(answerTime)) {
      if (hasHeadStart && wasOutageBrief()) {
        keepTurn();
      } else {
        restart(answerTime.compareTo(PROMPT) > 0 || queries.hadSilenceWithin(SILENCE_MEMORY));
      }
    } else if (isDue) {
      end(null);
    }
    status = next;
    statusFailures = 0;
    lastAnswerTime = answerTime;
    seenOnAt = next == Kind.ON ? timer.now() : null;
  }

  private boolean wasOutageBrief() {
    return seenOnAt != null && !isOverdue(since(seenOnAt).minus(PAUSE).minus(BRIEF_OUTAGE));
  }

  /** Only lets the node reconnect. With a restart, this member could fall behind the other one. */
  private void keepTurn() {
    postpone(Collections.max(List.of(dueAt.minus(timer.now()), reconnectTime)));
  }

  /** Tells a device that cannot be reached from one that only cannot report a status. */
  private void monitorReceived(PowerAnswer answer) {
    if (answer.kind() == Kind.UNSUPPORTED) {
      stopCheckingNetwork();
    } else if (answer.kind() == Kind.SILENT) {
      statusFailures = 0;
      if (isDue) {
        end(answer.reason());
      }
    } else if (answer.kind() == Kind.ON && ++statusFailures >= MAX_STATUS_FAILURES) {
      checksNetwork = false;
      restart(true);
    }
    askAfter(answer.kind() == Kind.ON ? Duration.ZERO : PAUSE);
  }

  /** Counts the delay from now, so that the member with the shorter one keeps its head start. */
  private void restart(boolean mayHaveReturned) {
    postpone(mayHaveReturned ? parts.total().plus(reconnectTime) : parts.total());
  }

  private void postpone(Duration delay) {
    checksNetwork &= ++restarts < MAX_RESTARTS;
    endAfter(delay);
  }

  private void stopCheckingNetwork() {
    checksNetwork = false;
    endAt(parts.total());
  }

  private void endAt(Duration timeSinceStart) {
    endAfter(Collections.max(List.of(Duration.ZERO, timeSinceStart.minus(since(startTime)))));
  }
}
