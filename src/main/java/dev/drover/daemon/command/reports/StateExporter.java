package dev.drover.daemon.command.reports;

import dev.drover.daemon.command.LeaderCommandContext;
import dev.drover.daemon.command.QueryThread;
import dev.drover.daemon.core.ReplicatedState;
import dev.drover.daemon.core.SnapshotCopies;
import dev.drover.daemon.rules.ClusterRules;
import dev.drover.model.status.ReportedClusterStatus;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.MessageCodec;
import dev.drover.protocol.OperatorRequest.ExportState;
import dev.drover.protocol.OperatorRequest.ShowState;
import dev.drover.recording.RecordingFormat;
import dev.drover.state.ClusterStateSnapshot;
import dev.drover.state.PolicyHistory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Returns what the cluster knows, for a backup or a simulation. */
public final class StateExporter {

  private final ReplicatedState replicatedState;
  private final ClusterRules rules;
  private final QueryThread queryThread;

  public StateExporter(
      ReplicatedState replicatedState, ClusterRules rules, QueryThread queryThread) {
    this.replicatedState = replicatedState;
    this.rules = rules;
    this.queryThread = queryThread;
  }

  /** Responds with a snapshot without events, nodes and what runs there. */
  public void export(ExportState command, LeaderCommandContext request) {
    ClusterStateSnapshot snapshot = replicatedState.current().snapshot();
    ReportedClusterStatus status = snapshot.status();
    ClusterStateSnapshot exported =
        SnapshotCopies.withoutHistory(
                snapshot,
                snapshot.rules(),
                new ReportedClusterStatus(
                    status.quorate(), status.leader(), null, List.of(), status.tickets()))
            .withPolicyHistory(PolicyHistory.of(snapshot));
    request.respondOk(new String(MessageCodec.encode(exported), StandardCharsets.UTF_8));
  }

  /** Responds with a snapshot that says what runs where, compressed and in Base64. */
  public void show(ShowState command, LeaderCommandContext request) {
    ClusterStateSnapshot snapshot = replicatedState.current().snapshot();
    ClusterStateSnapshot present =
        SnapshotCopies.withoutHistory(snapshot, rules.filesForReports(), request.state().status());
    queryThread.answer(
        () -> {
          try {
            return CommandResponse.ok(RecordingFormat.encodeBase64(present));
          } catch (IOException tooLarge) {
            return CommandResponse.unavailable(
                "the state cannot be sent: " + tooLarge.getMessage());
          }
        },
        request.respond());
  }
}
