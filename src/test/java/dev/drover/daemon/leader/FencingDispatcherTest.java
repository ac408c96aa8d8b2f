package dev.drover.daemon.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.model.AgentId;
import dev.drover.model.ResourceKind;
import dev.drover.model.Score;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.FencingTargetOptions.FencingCoverage;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.model.plan.FencingDeviceAccess;
import dev.drover.protocol.ClusterMessage;
import dev.drover.protocol.FencingAssignment;
import dev.drover.protocol.LeaderToken;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FencingDispatcherTest {
  private final List<String> assignedMembers = new ArrayList<>();
  private final List<ClusterMessage> messages = new ArrayList<>();
  private FencingDeviceAccess access = FencingDeviceAccess.UNRESTRICTED;

  private FencingDispatcher dispatcher(String... present) {
    return new FencingDispatcher(
        "b",
        () -> Set.of(present),
        () -> access,
        (node, clusterMessage) -> {
          assignedMembers.add(node);
          messages.add(clusterMessage);
          return !node.equals("unreached");
        });
  }

  private static FencingAssignment assignment(long number, String target, int failures) {
    return new FencingAssignment(LeaderToken.NONE, number, target, "off", 0, failures, 0, null);
  }

  @Test
  void leaderTriesFirstThenOthersInTurn() {
    FencingDispatcher fencingDispatcher = dispatcher("a", "b", "c", "d");
    for (int failures = 0; failures < 4; failures++) {
      fencingDispatcher.assign(assignment(failures, "d", failures));
    }
    assertEquals(List.of("b", "a", "c", "b"), assignedMembers);
  }

  @Test
  void memberIsTheFirstToUnfenceItself() {
    FencingDispatcher fencingDispatcher = dispatcher("a", "b", "c");
    for (String target : List.of("c", "worker")) {
      for (int failures = 0; failures < 2; failures++) {
        fencingDispatcher.assign(
            new FencingAssignment(LeaderToken.NONE, failures, target, "on", 0, failures, 0, null));
      }
    }
    assertEquals(List.of("c", "b", "b", "a"), assignedMembers);
  }

  @Test
  void onlyMembersWithAUsableDeviceTakeTurns() {
    access =
        new FencingDeviceAccess(
            new FencingCoverage(Set.of(), Map.of("d", Set.of("ipmi", "pdu", "old")), Set.of()),
            Set.of("old"),
            Map.of("a", Set.of("pdu"), "b", Set.of("ipmi", "pdu")));
    FencingDispatcher fencingDispatcher = dispatcher("a", "b", "c", "d");
    for (int failures = 0; failures < 3; failures++) {
      fencingDispatcher.assign(assignment(failures, "d", failures));
    }
    assertEquals(List.of("a", "c", "a"), assignedMembers);
    assertEquals(
        List.of(Set.of("old", "pdu"), Set.of("old"), Set.of("old", "pdu")),
        messages.stream()
            .map(message -> ((ClusterMessage.FencingAssignmentMessage) message).assignment())
            .map(FencingAssignment::excludedDevices)
            .toList());
  }

  @Test
  void banDoesNotKeepTheLastMemberFromFencingItself() {
    access =
        new FencingDeviceAccess(
            new FencingCoverage(Set.of("ipmi", "old"), Map.of(), Set.of()),
            Set.of("old"),
            Map.of("b", Set.of("ipmi")));
    assertEquals(Set.of("old"), dispatcher("b").restrict(assignment(1, "b", 0)).excludedDevices());
  }

  @Test
  void otherMemberFencesLeader() {
    dispatcher("b", "c").assign(assignment(1, "b", 0));
    assertEquals(List.of("c"), assignedMembers);
  }

  @Test
  void leaderWithoutOthersFencesItself() {
    dispatcher("b").assign(assignment(1, "b", 0));
    assertEquals(List.of("b"), assignedMembers);
  }

  @Test
  void assignmentToUnreachableMemberFails() {
    FencingDispatcher fencingDispatcher = dispatcher("b", "unreached");
    assertTrue(fencingDispatcher.assign(assignment(1, "x", 0)));
    assertFalse(fencingDispatcher.assign(assignment(2, "x", 1)));
  }

  @Test
  void assignmentsOfLostMemberAreRemoved() {
    FencingDispatcher fencingDispatcher = dispatcher("a", "b", "c");
    fencingDispatcher.assign(assignment(1, "c", 1));
    fencingDispatcher.assign(assignment(2, "c", 1));
    fencingDispatcher.assign(assignment(3, "c", 0));
    fencingDispatcher.remove(assignment(1, "c", 1));
    assertEquals(List.of(assignment(2, "c", 1)), fencingDispatcher.removeAssignmentsOf("a"));
    assertEquals(List.of(), fencingDispatcher.removeAssignmentsOf("a"));
  }

  @Test
  void unfinishedAssignmentsAreResentToReturningMember() {
    FencingDispatcher fencingDispatcher = dispatcher("a", "b", "c");
    fencingDispatcher.assign(assignment(1, "c", 1));
    fencingDispatcher.assign(assignment(2, "c", 1));
    fencingDispatcher.assign(assignment(3, "c", 0));
    fencingDispatcher.remove(assignment(1, "c", 1));
    assignedMembers.clear();
    fencingDispatcher.resendAssignments("a");
    assertEquals(List.of("a"), assignedMembers);
    fencingDispatcher.remove(assignment(2, "c", 1));
    fencingDispatcher.resendAssignments("a");
    assertEquals(List.of("a"), assignedMembers);
  }

  @Test
  void timeoutAllowsTwoTriesOfEachDevice() {
    assertEquals(Duration.ofSeconds(5 * 20 + 15), timeout(device("p1"), device("p2")));
  }

  @Test
  void timeoutContainsDelayAndTimeoutOfDevice() {
    ResourceConfig slow = device("p1", Map.of("pcmk_off_timeout", "240s", "pcmk_delay_max", "30s"));
    assertEquals(Duration.ofSeconds(20 + 15 + 2 * 240 + 30), timeout(slow));
  }

  private static Duration timeout(ResourceConfig... devices) {
    Configuration configuration =
        new Configuration(
            List.of(),
            List.of(),
            List.of(devices),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            Map.of(),
            List.of(),
            null);
    FencingAssignment assignment =
        new FencingAssignment(LeaderToken.NONE, 1, "c", "off", 15_000, 0, 20_000, null);
    return FencingDispatcher.timeout(assignment, configuration, Instant.EPOCH);
  }

  private static ResourceConfig device(String name) {
    return device(name, Map.of());
  }

  private static ResourceConfig device(String name, Map<String, String> parameters) {
    return new ResourceConfig(
        name,
        ResourceKind.PRIMITIVE,
        new AgentId("stonith", null, "fence_x"),
        null,
        List.of(),
        List.of(new SettingSet("p", Score.ZERO, null, parameters)),
        List.of(),
        List.of(),
        List.of(),
        null);
  }
}
