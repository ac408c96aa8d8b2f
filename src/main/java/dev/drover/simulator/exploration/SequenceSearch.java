package dev.drover.simulator.exploration;

import dev.drover.format.Await;
import dev.drover.format.DaemonThreads;
import dev.drover.model.DurationFormat;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;

/**
 * Simulates queued sequences in rounds, the lowest round first. Threads simulate the sequences, but
 * their results are used in a fixed order. So only the time limit can change the result.
 *
 * @param <S> a sequence of faults
 * @param <R> the result of simulating one
 */
final class SequenceSearch<S, R> {
  /** How many sequences each thread may be ahead of the result that is used next. */
  private static final int QUEUED_FOR_EACH_THREAD = 16;

  /** What is done with each sequence. */
  interface Visitor<S, R> {
    /** Returns the sequences of a round in the order in which they are to be tried. */
    default List<S> order(List<S> round) {
      return round;
    }

    /** Simulates a sequence. Several threads call this at the same time. */
    R simulate(S sequence);

    /** Uses a result on the thread that searches, and may queue further sequences. */
    void record(S sequence, R result);

    /** Learns that {@code done} of the {@code total} sequences of a round have been tried. */
    void progressed(int round, int done, long total);
  }

  /**
   * Where a limit has ended a search.
   *
   * @param limit such as {@code time limit of 10min}
   * @param untried how many of the round's {@code total} sequences were left
   */
  record Cutoff(String limit, int round, long untried, long total) {}

  private final class Round {
    /** Only as many sequences are kept as the limit lets be tried. */
    final List<S> sequences = new ArrayList<>();

    long total;
  }

  private final Explorer.Limits limits;
  private final Deadline deadline;
  private final NavigableMap<Integer, Round> rounds = new TreeMap<>();
  private int tried;

  SequenceSearch(Explorer.Limits limits, Deadline deadline) {
    this.limits = limits;
    this.deadline = deadline;
  }

  void enqueue(int number, S sequence) {
    Round round = rounds.computeIfAbsent(number, unseen -> new Round());
    round.total++;
    if (round.sequences.size() < limits.sequences()) {
      round.sequences.add(sequence);
    }
  }

  int tried() {
    return tried;
  }

  /** Returns the number of sequences in the rounds that have not begun. */
  long countQueued() {
    return rounds.values().stream().mapToLong(round -> round.total).sum();
  }

  /** Tries sequences until none is queued; empty unless a limit ends that. */
  Optional<Cutoff> run(Visitor<S, R> visitor) {
    ExecutorService threads =
        Executors.newFixedThreadPool(limits.threads(), DaemonThreads.named("explore"));
    try {
      while (!rounds.isEmpty()) {
        Map.Entry<Integer, Round> next = rounds.pollFirstEntry();
        long total = next.getValue().total;
        int done = tryRound(next.getKey(), next.getValue(), visitor, threads);
        if (done < total) {
          return Optional.of(new Cutoff(describeLimit(), next.getKey(), total - done, total));
        }
      }
      return Optional.empty();
    } finally {
      threads.shutdownNow();
    }
  }

  private String describeLimit() {
    return tried == limits.sequences()
        ? "limit of " + tried + " sequences"
        : "time limit of " + DurationFormat.format(limits.time());
  }

  /** Returns how many sequences were tried. */
  private int tryRound(int number, Round round, Visitor<S, R> visitor, ExecutorService threads) {
    List<S> ordered = visitor.order(round.sequences);
    Iterator<S> sequences =
        ordered.subList(0, Math.min(ordered.size(), limits.sequences() - tried)).iterator();
    Deque<Future<R>> running = new ArrayDeque<>();
    int done = 0;
    while ((sequences.hasNext() || !running.isEmpty()) && !deadline.hasPassed()) {
      while (sequences.hasNext() && running.size() < QUEUED_FOR_EACH_THREAD * limits.threads()) {
        S sequence = sequences.next();
        running.add(threads.submit(() -> visitor.simulate(sequence)));
      }
      try {
        visitor.record(ordered.get(done), Await.result(running.remove(), deadline.timeLeft()));
      } catch (CancellationException | TimeoutException timeIsUp) {
        break;
      }
      tried++;
      done++;
      visitor.progressed(number, done, round.total);
    }
    return done;
  }
}
