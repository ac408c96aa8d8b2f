package dev.drover.daemon.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.protocol.ClusterMessage;
import dev.drover.protocol.MessageCodec;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class MemberLogStatesTest {
  private static final String INITIAL_GROUP = "first";
  private final MemberLogStates logs = new MemberLogStates();

  private static ClusterMessage.LogStatus withoutLog(String node) {
    return new ClusterMessage.LogStatus(
        node, -1, "", false, false, false, MessageCodec.VERSION, false);
  }

  private static ClusterMessage.LogStatus withLog(
      String node, long epoch, boolean founded, @Nullable Boolean hasEntry) {
    String group = epoch == 1 ? INITIAL_GROUP : "later";
    return new ClusterMessage.LogStatus(node, epoch, group, true, false, founded, 1, hasEntry);
  }

  @Test
  void clusterIsCreatedWhenNoOtherMemberHasALog() {
    assertTrue(logs.mayCreateCluster(List.of(), INITIAL_GROUP), "a cluster of one");
    logs.update(withoutLog("b"));
    assertFalse(logs.mayCreateCluster(List.of("b", "c"), INITIAL_GROUP));
    logs.update(withoutLog("c"));
    assertTrue(logs.mayCreateCluster(List.of("b", "c"), INITIAL_GROUP));
    assertEquals(Optional.empty(), logs.withHighestEpoch());
  }

  @Test
  void memberCreatesClusterWhileNoLogHasEntries() {
    logs.update(withLog("b", 1, false, false));
    assertTrue(logs.mayCreateCluster(List.of("b"), INITIAL_GROUP));
    assertFalse(
        logs.mayCreateCluster(List.of("b", "w"), INITIAL_GROUP), "the witness may have entries");
    assertTrue(logs.noneHasEntry(), "there is no entry to join for");
    logs.update(withLog("w", 1, true, false));
    assertTrue(logs.mayCreateCluster(List.of("b", "w"), INITIAL_GROUP));
  }

  @Test
  void memberJoinsCreationByMemberThatHadNoLog() {
    logs.update(withoutLog("b"));
    logs.update(withLog("b", 1, true, true));
    assertTrue(logs.mayCreateCluster(List.of("b", "c"), INITIAL_GROUP));
  }

  @Test
  void memberThatMayHaveLostItsLogCreatesNoCluster() {
    logs.update(withLog("b", 1, true, true));
    assertFalse(logs.mayCreateCluster(List.of("b"), INITIAL_GROUP));
    assertFalse(logs.noneHasEntry());
    logs.update(withoutLog("c"));
    assertFalse(logs.mayCreateCluster(List.of("b", "c"), INITIAL_GROUP));
  }

  @Test
  void memberOfFirstReleaseMayHaveEntries() {
    logs.update(withLog("b", 1, true, null));
    assertFalse(logs.mayCreateCluster(List.of("b"), INITIAL_GROUP));
    assertFalse(logs.noneHasEntry());
  }

  @Test
  void laterEpochIsJoined() {
    logs.update(withoutLog("b"));
    logs.update(withLog("b", 2, false, false));
    assertFalse(logs.mayCreateCluster(List.of("b"), INITIAL_GROUP));
    assertEquals(2, logs.withHighestEpoch().orElseThrow().epoch());
  }
}
