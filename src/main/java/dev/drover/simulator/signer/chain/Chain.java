package dev.drover.simulator.signer.chain;

import dev.drover.simulator.scenario.ChainEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A simulated blockchain: when it makes blocks, and when they reach each node. A block is
 * identified by its time. Instances are immutable, and answer for the past as well as the future.
 */
public final class Chain {

  /** The time between two blocks, unless a check or a scenario gives another one. */
  public static final Duration DEFAULT_INTERVAL = Duration.ofSeconds(2);

  /**
   * How the chain makes blocks from a time on.
   *
   * @param newest its newest block at that time
   */
  private record Production(Instant since, Instant newest, Duration interval, boolean isHalted) {
    Instant newestAt(Instant time) {
      long blocks = Math.floorDiv(Duration.between(since, time).toMillis(), interval.toMillis());
      return isHalted || blocks == 0 ? newest : since.plus(interval.multipliedBy(blocks));
    }
  }

  /**
   * How a node receives blocks from a time on.
   *
   * @param held its newest block at that time
   * @param lag null if it receives no further block
   */
  private record Reception(String node, Instant since, Instant held, @Nullable Duration lag) {}

  private final List<Production> productions;
  private final List<Reception> receptions;

  private Chain(List<Production> productions, List<Reception> receptions) {
    this.productions = productions;
    this.receptions = receptions;
  }

  /** Creates a chain that has just made a block, which all nodes hold. */
  public static Chain advancing(Instant now, Duration interval) {
    return new Chain(List.of(new Production(now, now, interval, false)), List.of());
  }

  static Chain halted(Instant lastBlock, Duration interval) {
    return new Chain(List.of(new Production(lastBlock, lastBlock, interval, true)), List.of());
  }

  /** Returns the chain after an event, which must not be earlier than the previous one. */
  public Chain after(ChainEvent event, Instant now) {
    if (event instanceof ChainEvent.NodeLags lags) {
      return withNode(lags.node(), now, newestBlockOf(lags.node(), now), lags.lag());
    } else if (event instanceof ChainEvent.IntervalChanges change) {
      return withProduction(now, change.interval(), isHalted());
    }
    boolean halts = event instanceof ChainEvent.Halts;
    return halts == isHalted() ? this : withProduction(now, interval(), halts);
  }

  private Chain withProduction(Instant now, Duration interval, boolean isHalted) {
    return new Chain(
        append(productions, new Production(now, newestBlock(now), interval, isHalted)), receptions);
  }

  Chain withNode(String node, Instant now, Instant held, @Nullable Duration lag) {
    return new Chain(productions, append(receptions, new Reception(node, now, held, lag)));
  }

  private static <T> List<T> append(List<T> items, T last) {
    return Stream.concat(items.stream(), Stream.of(last)).toList();
  }

  /** Whether the chain is halted after its last event. */
  public boolean isHalted() {
    return productionAt(Instant.MAX).isHalted;
  }

  /** Returns the time between two blocks after the last event. */
  public Duration interval() {
    return productionAt(Instant.MAX).interval;
  }

  /** Returns how late blocks reach a node after the last event; empty if they never do. */
  public Optional<Duration> lagOf(String node) {
    return Optional.ofNullable(receptionAt(node, Instant.MAX).lag);
  }

  /** Returns the newest block that the chain has made at a time. */
  public Instant newestBlock(Instant time) {
    return productionAt(time).newestAt(time);
  }

  /** Returns the newest block that has reached a node at a time. */
  public Instant newestBlockOf(String node, Instant time) {
    Reception reception = receptionAt(node, time);
    return reception.lag == null
        ? reception.held
        : Collections.max(List.of(reception.held, newestBlock(time.minus(reception.lag))));
  }

  private Production productionAt(Instant time) {
    return productions.stream()
        .filter(each -> !each.since.isAfter(time))
        .reduce(productions.get(0), (earlier, later) -> later);
  }

  private Reception receptionAt(String node, Instant time) {
    return receptions.stream()
        .filter(each -> each.node.equals(node) && !each.since.isAfter(time))
        .reduce(
            new Reception(node, Instant.EPOCH, Instant.EPOCH, Duration.ZERO),
            (earlier, later) -> later);
  }
}
