package dev.drover.daemon.core;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.model.config.Configuration;
import dev.drover.protocol.MessageCodec;
import dev.drover.state.LogEntry;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that a snapshot hides each replaced file, which an older release may be unable to read. */
class SnapshotRequestTest {
  private final ReplicatedState state =
      new ReplicatedState((name, text) -> Configuration.EMPTY, (entry, before) -> {});

  @Test
  void needsSnapshotOnlyAfterFileWasReplaced() {
    assertFalse(needsSnapshotAfter(1, file(0, "timeout: 1m30s")), "the first file");
    assertTrue(needsSnapshotAfter(2, file(1, "timeout: 90s")));
    assertFalse(needsSnapshotAfter(3, new LogEntry.OverrideChange(List.of(), "root", 0)));
    assertFalse(needsSnapshotAfter(4, file(1, "timeout: 60s")), "a rejected file");
    assertFalse(needsSnapshotAfter(5, file(3, "timeout: 90s")), "the same file");
  }

  @Test
  void needsSnapshotAfterRestoredFileWasReplaced() {
    ReplicatedState former =
        new ReplicatedState(state.configurationReader(), (entry, before) -> {});
    former.apply(1, MessageCodec.encode(file(0, "timeout: 1m30s")));
    state.restore(former.snapshot());
    assertTrue(needsSnapshotAfter(2, file(1, "timeout: 90s")));
  }

  private boolean needsSnapshotAfter(long index, LogEntry entry) {
    state.apply(index, MessageCodec.encode(entry));
    return state.needsSnapshot();
  }

  private static LogEntry file(long expectedIndex, String text) {
    return new LogEntry.ConfigurationChange(expectedIndex, "cluster.yaml", text, "root", 0, null);
  }
}
