package dev.drover.executor.signer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.executor.AgentCall;
import dev.drover.executor.ResourceAgent;
import dev.drover.executor.check.CheckHost;
import dev.drover.executor.check.CheckReading;
import dev.drover.executor.check.OtherNodes;
import dev.drover.executor.process.TaskTimer;
import dev.drover.fencing.ManualTimer;
import dev.drover.model.AgentId;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.signer.DataDirectory;
import dev.drover.model.status.DatabaseUse;
import dev.drover.model.task.Task;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Tests which block times of a follower leave its node. */
class DatabaseWatchTest {
  private static final String BLOCK = CheckConfig.BLOCK_TIME;
  private static final DatabaseUse UNKNOWN = DatabaseUse.unknown("it is hidden");

  private final ManualTimer timer = new ManualTimer();
  private final Map<String, String> attributes = new HashMap<>();
  private final Queue<CompletableFuture<DatabaseUse>> looks = new ArrayDeque<>();
  private final DatabaseWatch watch =
      new DatabaseWatch(
          new Host(),
          attributes::remove,
          this::beginLook,
          new AgentCall(
              AgentId.parse("systemd:follower"),
              "follower:1",
              Task.MONITOR,
              Duration.ofSeconds(10),
              Duration.ofSeconds(10),
              Map.of(),
              Map.of(DataDirectory.BLOCK_ATTRIBUTE, BLOCK)));

  private CompletableFuture<DatabaseUse> beginLook() {
    CompletableFuture<DatabaseUse> look = new CompletableFuture<>();
    looks.add(look);
    return look;
  }

  private void read(String block) {
    watch.publish(BLOCK, block, () -> {});
  }

  private void endLook(DatabaseUse use) {
    looks.remove().complete(use);
    timer.advance(0);
  }

  @Test
  void blockNeedsALookThatBeganAfterItWasRead() {
    read("1");
    read("2");
    assertThat(attributes).isEmpty();

    endLook(DatabaseUse.CONFIRMED);
    assertThat(attributes).isEqualTo(Map.of(BLOCK, "1", "#database-follower", "confirmed"));

    endLook(DatabaseUse.elsewhere("/copy"));
    assertThat(attributes).isEqualTo(Map.of("#database-follower", "elsewhere /copy"));
  }

  @Test
  void blockOfAClientThatMayHaveJustExitedDoesNotCount() {
    read("1");
    endLook(UNKNOWN);
    assertThat(attributes).isEmpty();

    read("2");
    endLook(UNKNOWN);
    assertThat(attributes).containsEntry(BLOCK, "2").containsValue("unknown it is hidden");
  }

  @Test
  void mismatchOutlastsLooksThatFail() {
    read("1");
    endLook(DatabaseUse.CLOSED);
    for (String block : new String[] {"2", "3", "4"}) {
      read(block);
      endLook(UNKNOWN);
    }

    assertThat(attributes).isEqualTo(Map.of("#database-follower", "closed"));
  }

  @Test
  void lookThatEndsAfterTheMonitorPublishesNothing() {
    read("1");
    watch.cancel();
    endLook(DatabaseUse.CONFIRMED);

    assertThat(attributes).isEmpty();
  }

  private final class Host implements CheckHost {
    @Override
    public TaskTimer timer() {
      return timer;
    }

    @Override
    public ResourceAgent.RunningCall read(
        String resource, CheckConfig check, Consumer<CheckReading> then) {
      throw new AssertionError("the watch runs no check");
    }

    @Override
    public void publish(String attribute, String value, Runnable then) {
      attributes.put(attribute, value);
      then.run();
    }

    @Override
    public void readOtherNodes(String attribute, Consumer<Optional<OtherNodes>> then) {
      then.accept(Optional.empty());
    }

    @Override
    public long currentTimeMillis() {
      return timer.now().toMillis();
    }
  }
}
