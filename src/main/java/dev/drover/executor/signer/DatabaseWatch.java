package dev.drover.executor.signer;

import dev.drover.executor.AgentCall;
import dev.drover.executor.ResourceAgent;
import dev.drover.executor.check.CheckHost;
import dev.drover.executor.check.CheckReading;
import dev.drover.executor.check.OtherNodes;
import dev.drover.executor.process.TaskTimer;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.signer.DataDirectory;
import dev.drover.model.status.DatabaseUse;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reports which database a signer or follower has open, while its monitor runs. As the host of a
 * follower's checks, it publishes a block time only after a look at the follower's files, so that
 * no leader learns of a block in another database. On the timer's thread only.
 */
public final class DatabaseWatch implements CheckHost {
  /** The pause between two looks at a signer. */
  private static final Duration INTERVAL = Duration.ofSeconds(10);

  /** An unchanged result is sent again, because a request may be lost. */
  private static final Duration REPEAT_INTERVAL = Duration.ofSeconds(10);

  private final CheckHost host;
  private final Consumer<String> withdraw;
  private final DatabaseInspector.Inspection inspection;
  private final String attribute;

  /** The attribute with the block time; null for a signer, whose own blocks always count. */
  private final @Nullable String blockAttribute;

  private @Nullable DatabaseUse reported;
  private Duration reportedAt = Duration.ZERO;
  private boolean wasUnknown;
  private boolean isLooking;
  private boolean isCancelled;

  /** The latest block time that was read during a look, and needs the next one. */
  private @Nullable String waitingBlock;

  /**
   * Creates the watch for the resource of a monitor.
   *
   * @param withdraw removes an attribute of this node
   */
  public DatabaseWatch(
      CheckHost host,
      Consumer<String> withdraw,
      DatabaseInspector.Inspection inspection,
      AgentCall monitor) {
    this.withdraw = withdraw;
    this.host = host;
    this.inspection = inspection;
    attribute = DatabaseUse.attributeOf(monitor.resource());
    blockAttribute = monitor.metaAttributes().get(DataDirectory.BLOCK_ATTRIBUTE);
  }

  /** Begins to look at a signer, which need not have a check. */
  public void start() {
    if (blockAttribute == null) {
      timer().schedule(INTERVAL, this::lookAtSigner);
    }
  }

  public void cancel() {
    isCancelled = true;
  }

  /** Returns the attribute with the result. */
  public String attribute() {
    return attribute;
  }

  private void lookAtSigner() {
    look(use -> {
      report(use);
      timer().schedule(INTERVAL, this::lookAtSigner);
    });
  }

  @Override
  public void publish(String name, String value, Runnable then) {
    if (!name.equals(blockAttribute)) {
      host.publish(name, value, then);
      return;
    }
    waitingBlock = value;
    publishWaitingBlock(name);
    then.run();
  }

  private void publishWaitingBlock(String name) {
    String block = waitingBlock;
    if (block == null || isLooking) {
      return;
    }
    waitingBlock = null;
    look(use -> {
      report(use);
      if (reported != null && !reported.isMismatch() && reported.kind() == use.kind()) {
        host.publish(name, block, () -> {});
      }
      publishWaitingBlock(name);
    });
  }

  private void look(Consumer<DatabaseUse> then) {
    if (isCancelled) {
      return;
    }
    isLooking = true;
    var unused =
        inspection.run().thenAccept(use -> timer().schedule(Duration.ZERO, () -> end(use, then)));
  }

  private void end(DatabaseUse use, Consumer<DatabaseUse> then) {
    isLooking = false;
    if (!isCancelled) {
      then.accept(use);
    }
  }

  private void report(DatabaseUse found) {
    boolean isUnknown = found.kind() == DatabaseUse.Kind.UNKNOWN;
    // A client that has just exited cannot be seen either. And not seeing refutes no mismatch.
    boolean saysNothing = isUnknown && (!wasUnknown || (reported != null && reported.isMismatch()));
    wasUnknown = isUnknown;
    DatabaseUse use = saysNothing ? reported : found;
    Duration now = timer().now();
    if (use == null
        || (use.equals(reported) && now.minus(reportedAt).compareTo(REPEAT_INTERVAL) < 0)) {
      return;
    }
    reported = use;
    reportedAt = now;
    host.publish(attribute, use.toAttribute(), () -> {});
    if (use.isMismatch() && blockAttribute != null) {
      withdraw.accept(blockAttribute);
    }
  }

  @Override
  public TaskTimer timer() {
    return host.timer();
  }

  @Override
  public ResourceAgent.RunningCall read(
      String resource, CheckConfig check, Consumer<CheckReading> then) {
    return host.read(resource, check, then);
  }

  @Override
  public void readOtherNodes(String name, Consumer<Optional<OtherNodes>> then) {
    host.readOtherNodes(name, then);
  }

  @Override
  public long currentTimeMillis() {
    return host.currentTimeMillis();
  }

  @Override
  public void log(String line) {
    host.log(line);
  }
}
