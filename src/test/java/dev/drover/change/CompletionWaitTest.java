package dev.drover.change;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.change.ConfigurationStore.ConfigurationText;
import dev.drover.daemon.TestCluster;
import dev.drover.levels.TestLevel;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.OperatorRequest;
import dev.drover.protocol.OperatorRequest.ShowStatus;
import dev.drover.protocol.ResponseData.ChangePreview;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Changes the cluster between the requests by which a command finds out that it is idle. */
@Tag(TestLevel.REAL)
class CompletionWaitTest {
  private static final Moment PLANNED = new Moment("activeOn: {a: unpromoted}", true);
  private static final Moment PROMOTING =
      new Moment("activeOn: {a: promoted}, underWay: Promoting", false);
  private static final Moment FAILED = new Moment("activeOn: {a: promoted}, flags: [failed]", true);
  private static final Moment PROMOTED = new Moment("activeOn: {a: promoted}", false);
  private static final Moment MONITORED =
      new Moment("activeOn: {a: promoted}, underWay: Monitoring", false);

  private static SiteConfiguration site;

  /** The status of the only resource, and whether a preview has actions then. */
  private record Moment(String resource, boolean hasActions) {}

  /** Answers each request from the next moment, and stays at the last one. */
  private static final class Leader implements ClusterSession {
    private final Deque<Moment> moments;

    Leader(List<Moment> moments) {
      this.moments = new ArrayDeque<>(moments);
    }

    @Override
    public CommandResponse send(OperatorRequest request) {
      Moment now = moments.size() > 1 ? moments.remove() : moments.element();
      if (request instanceof ShowStatus) {
        return CommandResponse.ok(
            "status: {resources: [{name: db, kind: primitive, %s}]}".formatted(now.resource()));
      }
      return new ChangePreview(now.hasActions(), List.of(), List.of()).toResponse("");
    }

    @Override
    public void close() {}
  }

  @BeforeAll
  static void createSite(@TempDir Path folder) throws Exception {
    try (TestCluster cluster = new TestCluster(folder, "a")) {
      site = cluster.site("a", PeerRole.MEMBER);
    }
  }

  private static boolean isCompleted(Moment... moments) throws Exception {
    try (ClusterStore store = new ClusterStore(site, new Leader(List.of(moments)), false)) {
      return new ClusterWait(store)
          .awaitCompletion(new ConfigurationText("cluster.yaml", "nodes: [a]"), Duration.ZERO);
    }
  }

  @Test
  void waitsIfTheLastOperationFailsBetweenTwoRequests() throws Exception {
    assertThat(isCompleted(PROMOTING, FAILED)).isFalse();
    assertThat(isCompleted(PROMOTING, PROMOTING, FAILED)).isFalse();
    assertThat(isCompleted(PLANNED, PROMOTING, FAILED)).isFalse();
  }

  @Test
  void waitsForPlannedAndRunningOperations() throws Exception {
    assertThat(isCompleted(PLANNED)).isFalse();
    assertThat(isCompleted(PROMOTING)).isFalse();
  }

  @Test
  void doesNotWaitForMonitors() throws Exception {
    assertThat(isCompleted(MONITORED, MONITORED, PROMOTED)).isTrue();
  }
}
