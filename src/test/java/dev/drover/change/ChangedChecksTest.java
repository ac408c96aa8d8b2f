package dev.drover.change;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.executor.check.CheckTrial;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ChangedChecksTest {
  private static ChangedChecks skippedOn(@Nullable String node) {
    return new ChangedChecks(
        List.of(CheckTrial.skipped("web", "page", node, "a cause")), null, false, false);
  }

  @Test
  void untriedCheckIsRejectedOnlyIfItsServiceRuns() {
    assertThat(skippedOn("a").findRejection("--safe").orElseThrow().text())
        .contains("was not tried: a cause");
    assertThat(skippedOn(null).findRejection("--safe")).isEmpty();
    assertThat(new ChangedChecks(List.of(), "a cause", true, false).findRejection("--safe"))
        .isPresent();
    assertThat(new ChangedChecks(List.of(), "a cause", false, false).findRejection("--safe"))
        .isEmpty();
  }
}
