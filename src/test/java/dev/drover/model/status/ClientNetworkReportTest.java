package dev.drover.model.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.model.config.Configuration;
import dev.drover.state.StatusDraft;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ClientNetworkReportTest {
  private static Map<String, ClientNetworkReport.Loss> losses(String daemon, String attribute) {
    ReportedClusterStatus empty =
        new ReportedClusterStatus(true, null, null, List.of(), List.of(), false, null, null);
    StatusDraft status = new StatusDraft(new ClusterState(Configuration.EMPTY, empty));
    status.node("n1").markOnline();
    status.node("n1").set(NodeFlag.DAEMON_START_ID, daemon);
    status.node("n1").attributes().put(ClientNetworkReport.ATTRIBUTE, attribute);
    return ClientNetworkReport.lossesIn(status.toState().status());
  }

  /** The next daemon may be of a release that never removes the attribute. */
  @Test
  void reportEndsWithItsDaemon() {
    assertThat(losses("first", "lost=1 daemon=first")).containsOnlyKeys("n1");
    assertThat(losses("second", "lost=1 daemon=first")).isEmpty();
  }

  @Test
  void malformedValueIsNoLoss() {
    assertThat(losses("first", "= lost lost= age-ms=x daemon=first")).isEmpty();
  }
}
