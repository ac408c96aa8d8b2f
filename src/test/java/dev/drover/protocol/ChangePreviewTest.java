package dev.drover.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.format.report.transition.ChangeReport;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.loading.DefaultScheduler;
import dev.drover.model.plan.Decision;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.ResponseData.ChangePreview;
import dev.drover.scheduler.Scheduler;
import dev.drover.simulator.scenario.InitialStatus;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChangePreviewTest {
  private static final Scheduler SCHEDULER = DefaultScheduler.create();

  /** Otherwise {@code --wait} would never end after {@code db} was disabled. */
  @ParameterizedTest
  @CsvSource({"Started, true", "Stopped, false"})
  void blockedStartIsNoAction(String role, boolean hasActions) throws Exception {
    String cluster =
        """
        nodes: [a]
        options: {fencing-enabled: false}
        resources:
          - {primitive: db, agent: "systemd:db", options: {target-role: %s}}
          - {primitive: web, agent: "systemd:web"}
        constraints:
          - {order: [db, web]}
        """
            .formatted(role);
    Decision decision =
        SCHEDULER.decide(
            InitialStatus.allOnline(ClusterFileReader.read(cluster, "c.yaml")),
            Instant.parse("2026-01-01T00:00:00Z"));
    CommandResponse response =
        ChangePreview.of(decision, List.of()).toResponse(ChangeReport.withWarnings(decision));

    assertThat(response.text()).containsPattern("Start +web");
    assertThat(response.result().preview().hasActions()).isEqualTo(hasActions);
  }
}
