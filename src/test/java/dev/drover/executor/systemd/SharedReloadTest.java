package dev.drover.executor.systemd;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests which reloads reach systemd. */
class SharedReloadTest {
  private final List<CompletableFuture<Void>> reloads = new ArrayList<>();
  private final SharedReload shared = new SharedReload(this::startReload);

  private CompletableFuture<Void> startReload() {
    CompletableFuture<Void> reload = new CompletableFuture<>();
    reloads.add(reload);
    return reload;
  }

  @Test
  void requestsDuringAReloadShareTheNextOne() {
    CompletableFuture<Void> first = shared.request();
    List<CompletableFuture<Void>> later = Stream.generate(shared::request).limit(10).toList();
    assertThat(reloads).hasSize(1);

    reloads.get(0).complete(null);
    assertThat(first).isCompleted();
    assertThat(later).noneMatch(CompletableFuture::isDone);

    reloads.get(1).complete(null);
    assertThat(later).allMatch(CompletableFuture::isDone);
    assertThat(reloads).hasSize(2);
  }

  @Test
  void failureReachesOnlyItsOwnRequests() {
    CompletableFuture<Void> first = shared.request();
    CompletableFuture<Void> second = shared.request();

    reloads.get(0).completeExceptionally(new IllegalStateException("rejected"));
    reloads.get(1).complete(null);

    assertThat(first).isCompletedExceptionally();
    assertThat(second).isCompleted();
  }
}
