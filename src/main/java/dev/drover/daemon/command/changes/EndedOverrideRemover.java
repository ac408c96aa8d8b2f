package dev.drover.daemon.command.changes;

import dev.drover.daemon.command.StoredConfiguration;
import dev.drover.daemon.core.NodeContext;
import dev.drover.protocol.SwitchoverId;
import dev.drover.state.ConfigurationOverride;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Removes overrides that have expired or whose switchover, restart or move is over, while this
 * member leads. The end is in the replicated state, so that the next leader also knows it. On the
 * event loop only.
 */
public final class EndedOverrideRemover {
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

  /**
   * Lets the finisher judge a switchover at its timeout, because the service may have to return.
   */
  private static final Duration SWITCHOVER_GRACE = Duration.ofSeconds(30);

  /** The author of the removals. */
  static final String AUTHOR = "drover";

  private final NodeContext context;
  private final StoredConfiguration stored;
  private final BooleanSupplier isLeader;
  private final SwitchoverFinisher switchovers;
  private final RestartFinisher restarts;
  private final DepartureFinisher departures;
  private boolean isRemoving;

  public EndedOverrideRemover(
      NodeContext context,
      StoredConfiguration stored,
      BooleanSupplier isLeader,
      SwitchoverFinisher switchovers,
      RestartFinisher restarts,
      DepartureFinisher departures) {
    this.context = context;
    this.stored = stored;
    this.isLeader = isLeader;
    this.switchovers = switchovers;
    this.restarts = restarts;
    this.departures = departures;
  }

  /** Checks regularly from now on. */
  public void start() {
    context.loop().repeat(CHECK_INTERVAL, this::removeEnded);
  }

  private void removeEnded() {
    if (isRemoving || !isLeader.getAsBoolean()) {
      return;
    }
    switchovers.check();
    restarts.check();
    departures.check();
    Instant now = context.clock().instant();
    List<ConfigurationOverride> overrides = stored.snapshot().overrides();
    Stream<ConfigurationOverride> expired =
        overrides.stream()
            .map(override ->
                override.removalIfEnded(
                    override.belongsToSwitchover() ? now.minus(SWITCHOVER_GRACE) : now))
            .flatMap(Optional::stream);
    Stream<ConfigurationOverride> abandoned =
        SwitchoverId.findAbandonedBans(overrides).stream().map(ConfigurationOverride::exactRemoval);
    List<ConfigurationOverride> removals = Stream.concat(expired, abandoned).distinct().toList();
    if (!removals.isEmpty()) {
      isRemoving = true;
      stored.changeOverrides(removals, AUTHOR, response -> isRemoving = false);
    }
  }
}
