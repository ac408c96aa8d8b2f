package dev.drover.format.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.model.Role;
import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.fact.MoveCause;
import dev.drover.model.problem.ProblemId;
import dev.drover.model.problem.Remedy;
import dev.drover.model.status.ClusterMemory;
import dev.drover.model.status.ClusterMemory.Location;
import dev.drover.model.status.ClusterReadiness;
import dev.drover.model.status.ServiceReadiness;
import dev.drover.model.status.TakeoverRecord;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class TakeoverReportTest {
  private static final Instant MOVED = Instant.parse("2026-01-01T03:00:00Z");

  private static ClusterReadiness readiness(Location location) {
    ClusterMemory memory = ClusterMemory.EMPTY.withLocation("db", location);
    TakeoverRecord takeover = TakeoverRecord.find(List.of("db"), "b", memory).orElseThrow();
    return new ClusterReadiness(
        List.of(new ServiceReadiness("db", true, true, true, List.of(), takeover)), MOVED, null);
  }

  private static Location promotedOn(String node) {
    return new Location(Role.PROMOTED, node, 0, null, List.of());
  }

  @Test
  void timeOfMoveIsNotGivenAsThatOfLastRun() {
    Location moved = promotedOn("b").movedTo("a", MoveCause.FAILURE, MOVED.toEpochMilli());

    assertThat(TakeoverReport.listAll(readiness(moved)))
        .containsExactly(
            "b would take over db, which was promoted there before a move at 2026-01-01 03:00:00Z, and left after a failure");
  }

  @Test
  void switchoverIsAdvisedOnlyWhileTheTargetIsKnownToBeEligible() {
    ClusterReadiness untried = readiness(promotedOn("a"));
    ClusterProblem notEligible =
        ClusterProblem.warning(ProblemId.SINGLE_COPY, "db", "b is not eligible", Remedy.NONE);

    assertThat(TakeoverReport.of(untried, List.of()))
        .contains("has never been promoted there", "drover resource switchover db b");
    assertThat(TakeoverReport.of(untried, List.of(notEligible))).doesNotContain("switchover");
    assertThat(TakeoverReport.of(untried.outdated(), List.of())).doesNotContain("switchover");
  }
}
