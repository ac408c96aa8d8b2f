package dev.drover.daemon.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.format.InputException;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.fact.ExaminationKind;
import dev.drover.model.status.ExaminationFault;
import dev.drover.model.status.ExaminationSubject;
import dev.drover.model.status.NodeFlag;
import dev.drover.state.ClusterStateSnapshot;
import dev.drover.state.StatusDraft;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class ForecastBasisTest {
  @Test
  void failedExaminationOutdatesAForecast() throws InputException {
    StatusDraft status = new StatusDraft(ClusterFileReader.read("nodes: [a]", "cluster.yaml"));
    status.node("a").markOnline();
    String before = basisOf(status);
    var subject = new ExaminationSubject(ExaminationKind.UNIT, "web", "");
    status
        .node("a")
        .set(
            NodeFlag.FAILED_EXAMINATIONS,
            List.of(new ExaminationFault(subject, "it is masked", false, "")));
    assertThat(basisOf(status)).isNotEqualTo(before);
  }

  private static String basisOf(StatusDraft status) {
    return ForecastBasis.of(ClusterStateSnapshot.empty(), status.toState(), Instant.EPOCH);
  }
}
