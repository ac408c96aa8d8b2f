package dev.drover.simulator.scenario;

import dev.drover.model.fact.FindingText;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Describes an event of the blockchain that the nodes follow. */
public sealed interface ChainEvent extends ScenarioEvent {

  /** The chain makes no more blocks. */
  record Halts() implements ChainEvent {
    @Override
    public String description() {
      return "the chain halts";
    }
  }

  /** A halted chain makes blocks again, the first of them after one block interval. */
  record Resumes() implements ChainEvent {
    @Override
    public String description() {
      return "the chain resumes";
    }
  }

  /** The time between two blocks changes. A halted chain stays halted. */
  record IntervalChanges(Duration interval) implements ChainEvent {
    @Override
    public String description() {
      return "the chain makes a block every " + FindingText.duration(interval.toMillis());
    }
  }

  /**
   * A node receives each further block some time after it was made.
   *
   * @param lag zero if the node catches up; null if it receives no more blocks
   */
  record NodeLags(String node, @Nullable Duration lag) implements ChainEvent {
    @Override
    public String description() {
      if (lag == null) {
        return node + " receives no more blocks";
      }
      return lag.isZero()
          ? node + " catches up with the chain"
          : "%s lags %s behind the chain".formatted(node, FindingText.duration(lag.toMillis()));
    }
  }
}
