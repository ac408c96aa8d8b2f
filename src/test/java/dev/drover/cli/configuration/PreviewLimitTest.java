package dev.drover.cli.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.levels.TestLevel;
import dev.drover.protocol.OperatorRequest;
import dev.drover.protocol.OperatorRequest.BeginSwitchover;
import dev.drover.protocol.OperatorRequest.ConfigurationFile;
import dev.drover.protocol.OperatorRequest.PreviewConfiguration;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests previews that do not end by themselves. A thread that stands still plays such a one. */
@Tag(TestLevel.SWEEPS)
class PreviewLimitTest extends SignerAndWebCluster {
  private static final String WITH_EXTRA = FILE + WEB.replace("web", "extra");
  private static final Duration SECOND = Duration.ofSeconds(1);

  @Test
  void serviceStopsAlthoughNoPreviewEnds() {
    cluster.holdThreads("brief-forecasts", "brief-forecasts-spare", "checks", "checks-spare");

    expect(0, "resource disable web", "The actions are unknown", "took longer than 3 s");

    assertThat(nodesOf("web")).isEmpty();
  }

  @Test
  void otherChangesDoNotWaitForAPreviewThatDoesNotEnd() throws IOException {
    cluster.holdThreads("brief-forecasts", "checks");
    expect(0, apply(WITH_EXTRA) + " --force", "took longer than 3 s");

    assertThat(expect(0, "resource disable web", "Stop web")).doesNotContain("longer than");
  }

  @Test
  void guardRejectsAChangeWhoseActionsAreUnknown() {
    cluster.holdThreads("outages", "outages-spare");

    expect(1, "resource disable web --safe", "nothing was changed", "took longer than 15 s");
    expect(1, "resource switchover web", "nothing was changed", "took longer than 15 s");

    assertThat(nodesOf("web")).hasSize(1);
  }

  @Test
  void waitDoesNotTakeUnknownActionsForNone() {
    cluster.holdThreads("outages", "outages-spare");

    expect(75, "cluster wait 20s");
  }

  /** One of the members leads, and the other one forwards the command. */
  @ParameterizedTest
  @ValueSource(strings = {"a", "b"})
  void previewEndsWhenItsClientLeaves(String member) {
    AtomicInteger decisions = new AtomicInteger();
    cluster.simulation().failsDecisionAbout =
        state -> {
          state.configuration().findResource("extra").ifPresent(any -> decisions.addAndGet(1));
          return false;
        };
    ConfigurationFile file = new ConfigurationFile("cluster.yaml", WITH_EXTRA, false, false);
    PreviewConfiguration preview = new PreviewConfiguration(file, List.of(), false);

    sendDuringPause(member, preview, SECOND);
    assertThat(decisions).hasValue(0);

    sendDuringPause(member, preview, Duration.ofMinutes(1));
    assertThat(decisions).hasPositiveValue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "b"})
  void commandWhoseClientLeftDuringThePreviewChangesNothing(String member) {
    List<String> before = nodesOf("web");
    String other = before.contains("a") ? "b" : "a";

    sendDuringPause(
        member, new BeginSwitchover("web", other, Duration.ofMinutes(1), false, false), SECOND);

    assertThat(nodesOf("web")).isEqualTo(before);
  }

  private void sendDuringPause(String member, OperatorRequest request, Duration patience) {
    cluster.holdThreads("outages", "outages-spare");
    cluster.simulation().operator.sendAndLeave(member, request.encode(), patience);
    letPass(SECOND.multipliedBy(3));
    cluster.releaseThreads();
    letPass(SECOND.multipliedBy(3));
  }

  private void letPass(Duration time) {
    var unused = cluster.simulation().time.runUntil(() -> false, time);
  }
}
