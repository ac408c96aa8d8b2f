package dev.drover.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.apache.ratis.server.raftlog.RaftLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class PendingWritesTest {
  private static final long LAST_INDEX = 10;

  @Test
  void waitsUntilTheLastEntryIsWritten() {
    AtomicLong written = new AtomicLong();

    PendingWrites.await(logWith(written::incrementAndGet), Duration.ofMinutes(1));

    assertThat(written.get()).isBetween(LAST_INDEX, 2 * LAST_INDEX);
  }

  @Test
  @Timeout(60)
  void givesUpOnADiskThatHasStalled() {
    AtomicLong looks = new AtomicLong();
    LongSupplier stalled =
        () -> {
          looks.incrementAndGet();
          return 0;
        };

    PendingWrites.await(logWith(stalled), Duration.ofMillis(100));

    assertThat(looks.get()).isBetween(1L, 10L);
  }

  private static RaftLog logWith(LongSupplier flushIndex) {
    return (RaftLog)
        Proxy.newProxyInstance(
            RaftLog.class.getClassLoader(),
            new Class<?>[] {RaftLog.class},
            (log, method, arguments) ->
                method.getName().equals("getFlushIndex") ? flushIndex.getAsLong() : LAST_INDEX + 1);
  }
}
