package dev.drover.daemon.execution;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.daemon.execution.FencingMessageHandler.FencingAssignmentHandler;
import dev.drover.fencing.FencingResult.Certainty;
import dev.drover.protocol.ClusterMessage;
import dev.drover.protocol.FencingAssignment;
import dev.drover.protocol.LeaderToken;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

/** Tests repeated fencing assignments, and changes of the leader. */
class FencingAssignmentHandlerTest {
  private static final FencingAssignment ASSIGNMENT =
      new FencingAssignment(new LeaderToken(1, 1, 4), 7, "x", "off", 0, 0, 60_000, null);

  private final List<BiConsumer<Certainty, String>> started = new ArrayList<>();
  private final List<String> sent = new ArrayList<>();
  private String latestStartId = "one";
  private LeaderToken latestToken = new LeaderToken(1, 1, 4);

  private final FencingAssignmentHandler handler =
      new FencingAssignmentHandler(
          token -> token.isSameTerm(latestToken) || token.compareTo(latestToken) >= 0,
          (assignment, leader, whenEnded) -> started.add(whenEnded),
          (node, message) ->
              sent.add(node + " " + ((ClusterMessage.FencingResultMessage) message).reason()),
          node -> latestStartId);

  @Test
  void repeatedAssignmentGetsSameResult() {
    handler.fencingAssigned("a", ASSIGNMENT);
    handler.fencingAssigned("a", ASSIGNMENT);
    assertEquals(1, started.size(), "fencing is running");
    started.get(0).accept(Certainty.SUCCEEDED, "by power");
    assertEquals(List.of("a by power"), sent);
    handler.fencingAssigned("a", ASSIGNMENT);
    assertEquals(1, started.size(), "fencing has ended");
    assertEquals(List.of("a by power", "a by power"), sent);
  }

  @Test
  void newLeaderGetsResultsOfPreviousLeader() {
    handler.fencingAssigned("a", ASSIGNMENT);
    handler.leaderChanged("b");
    assertEquals(List.of(), sent, "fencing is running");
    started.get(0).accept(Certainty.SUCCEEDED, "by power");
    assertEquals(List.of("a by power", "b by power"), sent);
    handler.leaderChanged("c");
    assertEquals("c by power", sent.get(2));
    latestStartId = "another";
    handler.leaderChanged("d");
    assertEquals(3, sent.size(), "the node has been started since");
  }

  @Test
  void newLeaderGetsNoFailedResults() {
    handler.fencingAssigned("a", ASSIGNMENT);
    started.get(0).accept(Certainty.FAILED, "no answer");
    handler.leaderChanged("b");
    assertEquals(List.of("a no answer"), sent);
  }

  @Test
  void outdatedAssignmentIsRejected() {
    latestToken = new LeaderToken(1, 2, 0);
    handler.fencingAssigned("a", ASSIGNMENT);
    assertEquals(List.of(), started);
    assertEquals(List.of("a the assignment is outdated"), sent);
  }
}
