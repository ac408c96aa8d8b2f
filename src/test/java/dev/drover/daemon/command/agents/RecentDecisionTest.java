package dev.drover.daemon.command.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.cli.common.SchedulerLoader;
import dev.drover.controller.TransitionPlanner;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.status.ClusterState;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class RecentDecisionTest {
  private Instant now = Instant.parse("2026-03-01T03:00:00Z");
  private int decisionCount;

  @Test
  void decidesAgainOnlyAfterChangeOrLongTime() throws Exception {
    TransitionPlanner rules = SchedulerLoader.create(Path.of("rules"))::decideWithAgentCalls;
    TransitionPlanner planner =
        (state, at) -> {
          decisionCount++;
          return rules.plan(state, at);
        };
    ClusterState first = ClusterFileReader.read("nodes: [a]", "test");
    ClusterState second = ClusterFileReader.read("nodes: [a, b]", "test");
    RecentDecision recent = new RecentDecision(() -> now, () -> now);

    recent.decide(first, planner);
    now = now.plus(RecentDecision.MAX_AGE.multipliedBy(2));
    recent.decide(first, planner);
    assertEquals(1, decisionCount, "the state is the same");

    assertEquals(2, recent.decide(second, planner).assessment().nodes().size());
    now = now.plus(RecentDecision.MAX_AGE.dividedBy(2));
    recent.decide(first, planner);
    assertEquals(2, decisionCount, "the decision is recent");

    recent.decideAbout(first, planner);
    assertEquals(3, decisionCount, "the state is another one");
    now = now.plus(RecentDecision.MAX_AGE_OF_SAME_STATE).plus(Duration.ofSeconds(1));
    recent.decide(first, planner);
    assertEquals(4, decisionCount, "failures may have expired");
  }
}
