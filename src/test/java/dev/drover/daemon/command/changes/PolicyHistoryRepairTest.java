package dev.drover.daemon.command.changes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.MemberRequest.ShowPolicyHistory;
import dev.drover.state.ClusterStateSnapshot;
import org.junit.jupiter.api.Test;

class PolicyHistoryRepairTest {
  @Test
  void memberThatLagsBehindOffersNoRevisions() {
    ClusterStateSnapshot state = ClusterStateSnapshot.empty();
    long index = state.rulesIndex();

    assertThat(PolicyHistoryRepair.answer(new ShowPolicyHistory(index, "other"), state).text())
        .contains("revisions");
    assertThat(
            PolicyHistoryRepair.answer(new ShowPolicyHistory(index + 1, "other"), state).exitCode())
        .isEqualTo(CommandResponse.UNAVAILABLE);
  }
}
