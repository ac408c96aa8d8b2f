package dev.drover.daemon.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.raft.RaftMember;
import dev.drover.state.ClusterStateMachine;
import dev.drover.state.StatusDraft;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Shows which members may lead instead of a leader that shuts down. */
class LeadershipTransferTest {
  private static final List<RaftMember> MEMBERS =
      List.of(
          new RaftMember("a", "10.0.0.1", 7460, false),
          new RaftMember("b", "10.0.0.2", 7460, false),
          new RaftMember("c", "10.0.0.3", 7460, false),
          new RaftMember("witness", "10.0.0.4", 7460, true));

  private final StatusDraft status =
      new StatusDraft(
          new ClusterStateMachine(
                  (name, text) -> {
                    throw new IllegalArgumentException("nothing is configured here");
                  })
              .state());

  LeadershipTransferTest() {
    List.of("a", "b", "c").forEach(name -> status.node(name).markOnline());
  }

  private Set<String> successors(String... reachable) {
    return LeadershipTransfer.successors(
        MEMBERS, Set.of(reachable), "a", status.toState().status());
  }

  @Test
  void reachableMemberMayLead() {
    assertEquals(Set.of("b", "c"), successors("a", "b", "c", "witness"));
    assertEquals(Set.of("c"), successors("a", "c", "witness"));
  }

  @Test
  void memberThatShutsDownMayNotLead() {
    status.node("b").attributes().put("shutdown", "1");
    assertEquals(Set.of("c"), successors("a", "b", "c"));
  }

  @Test
  void memberThatWasShutDownMayNotLead() {
    status.node("c").markShutDown(Set.of());
    assertEquals(Set.of("b"), successors("a", "b", "c"));
  }
}
