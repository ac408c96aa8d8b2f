package dev.drover.raft.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.waiting.Waiting;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class SnapshotRequesterTest {

  @Test
  void repeatsAFailedRequest() {
    AtomicInteger requests = new AtomicInteger();
    AtomicLong snapshotIndex = new AtomicLong();
    SnapshotRequester.Request failingOnce =
        () -> {
          if (requests.incrementAndGet() == 1) {
            throw new IOException("No space left on device");
          }
          snapshotIndex.set(8);
        };
    try (SnapshotRequester requester = new SnapshotRequester(failingOnce, snapshotIndex::get)) {
      requester.require(8);

      Waiting.await().until(() -> snapshotIndex.get() == 8);
      assertEquals(2, requests.get());
    }
  }
}
