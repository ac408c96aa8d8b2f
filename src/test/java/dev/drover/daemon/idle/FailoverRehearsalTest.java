package dev.drover.daemon.idle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drover.controller.TransitionPlanner;
import dev.drover.daemon.core.ReplicatedState;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.model.status.ClusterState;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class FailoverRehearsalTest {

  private static final Instant NOW = Instant.parse("2026-01-05T09:00:00Z");

  private static ReplicatedState.View settled;
  private static TransitionPlanner planner;

  @BeforeAll
  static void settle() {
    try (ScriptedCluster cluster = ScriptedCluster.started(3)) {
      settled = cluster.machine("n1").member().orElseThrow().replicatedState().current();
      planner = cluster.simulation.scheduler::decideWithAgentCalls;
    }
  }

  @Test
  void commitsTheWholeFailoverToItsCopy() {
    ClusterState after = new FailoverRehearsal(settled, planner, NOW, () -> false).run("n1");

    assertThat(after.status().findNode("n1").orElseThrow().belongsToCluster()).isFalse();
    assertThat(after.status().nodes())
        .anyMatch(node -> !node.name().equals("n1") && node.activeResources().contains("web"));
    assertThat(after.status().nodes())
        .anyMatch(node -> node.attributes().keySet().stream().anyMatch(this::isFailCount));
  }

  private boolean isFailCount(String attribute) {
    return attribute.startsWith("fail-count-");
  }

  @Test
  void endsAtTheNextRealEvent() {
    ActivityMonitor activity = new ActivityMonitor(InstantSource.fixed(NOW));
    AtomicInteger decisions = new AtomicInteger();
    TransitionPlanner interrupted =
        (state, now) -> {
          decisions.incrementAndGet();
          activity.noteRoutineEvent();
          return planner.plan(state, now);
        };
    FailoverRehearsal rehearsal =
        new FailoverRehearsal(settled, interrupted, NOW, activity.nextEvent());

    assertThatThrownBy(() -> rehearsal.run("n1")).isInstanceOf(CancellationException.class);
    assertThat(decisions).hasValue(1);
  }
}
