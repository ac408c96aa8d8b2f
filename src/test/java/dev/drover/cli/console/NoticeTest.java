package dev.drover.cli.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.console.StatusDocument.Assessment;
import dev.drover.cli.console.StatusDocument.Problem;
import dev.drover.cli.console.StatusDocument.Readiness;
import dev.drover.cli.console.StatusDocument.Risk;
import dev.drover.cli.console.StatusDocument.ServiceReadiness;
import dev.drover.cli.console.StatusDocument.Takeover;
import java.util.List;
import org.junit.jupiter.api.Test;

class NoticeTest {
  private static final Risk NO_FENCING =
      new Risk("fencing-failed", List.of("db"), "db would stay down.", "Repair it.", null);

  private static List<String> linesOf(List<Problem> problems, Readiness readiness) {
    Assessment empty = new Assessment(List.of(), List.of());
    return Notice.allOf(new StatusDocument(empty, List.of(), problems, null, null, readiness))
        .stream()
        .map(notice -> notice.label().text() + ": " + notice.sentence())
        .toList();
  }

  @Test
  void problemsPrecedeRisksThatTheRowsDoNotShow() {
    Problem stopped = new Problem("resource-stopped", "error", "web", "web does not run.", null);
    Risk down =
        new Risk("resource-stopped", List.of("web"), "web is not known to run.", null, null);
    Readiness readiness =
        new Readiness("not-ready", "", null, List.of(NO_FENCING, down), List.of());
    assertThat(linesOf(List.of(stopped), readiness))
        .containsExactly("Error: web does not run.", "Failover: db would stay down. Repair it.");
  }

  @Test
  void somethingIsWrongIfAServiceCannotFailOver() {
    Readiness readiness = new Readiness("not-ready", "", null, List.of(NO_FENCING), List.of());
    assertThat(linesOf(List.of(), readiness))
        .containsExactly("Failover: db would stay down. Repair it.");
  }

  @Test
  void warnsOfANodeThatAServiceHasLeftAfterAFailure() {
    Takeover takeover = new Takeover("b", "2026-01-01T00:00:00Z", true, "db has failed on b.");
    ServiceReadiness db = new ServiceReadiness("db", false, true, true, true, List.of(), takeover);
    Readiness readiness = new Readiness("ready", "", null, List.of(), List.of(db));
    assertThat(linesOf(List.of(), readiness))
        .containsExactly("OK: Nothing is wrong.", "Failover: db has failed on b.");
    assertThat(new FailoverOutlook(readiness).describe("db", ServiceState.RUNNING))
        .isEqualTo(new Badge(Tone.WARNING, "yes, but it left b after a failure"));
  }
}
