package dev.drover.daemon.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.model.config.Configuration;
import dev.drover.model.status.ReportedClusterStatus;
import dev.drover.protocol.MessageCodec;
import dev.drover.state.LogEntry;
import dev.drover.state.StatusPatch;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ReplicatedStateTest {
  private final ReplicatedState replicated =
      new ReplicatedState((name, text) -> Configuration.EMPTY, (entry, before) -> {});
  private final ReplicatedState.View initial = replicated.current();
  private final ReportedClusterStatus status = initial.state().status();

  private ReplicatedState.View apply(LogEntry entry) {
    replicated.apply(replicated.applied().index() + 1, MessageCodec.encode(entry));
    return replicated.current();
  }

  @Test
  void emptyEntryIsNoChange() {
    ReplicatedState.View view =
        apply(new LogEntry.StatusChange(StatusPatch.between(status, status), List.of(), 0));

    assertThat(view.hasChangedSince(initial)).isFalse();
    assertThat(view.state()).isSameAs(initial.state());
  }

  @Test
  void otherStatusIsAChange() {
    StatusPatch patch = new StatusPatch(!status.quorate(), List.of(), List.of(), null, null, null);
    ReplicatedState.View view = apply(new LogEntry.StatusChange(patch, List.of(), 0));

    assertThat(view.hasChangedSince(initial)).isTrue();
    assertThat(view.state().status().quorate()).isEqualTo(patch.quorate());
    assertThat(initial.hasChangedSince(view)).isFalse();
  }

  @Test
  void otherRulesAreAChange() {
    ReplicatedState.View view =
        apply(new LogEntry.RulesChange(-1, Map.of("a.drl", ""), "operator", 0));

    assertThat(view.hasChangedSince(initial)).isTrue();
  }
}
