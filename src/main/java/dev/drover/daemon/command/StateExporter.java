package dev.drover.daemon.command;

import dev.drover.controller.protocol.MessageCodec;
import dev.drover.controller.protocol.OperatorRequest.ExportState;
import dev.drover.controller.state.ClusterStateSnapshot;
import dev.drover.daemon.command.CommandRouter.LeaderCommandContext;
import dev.drover.daemon.core.ReplicatedState;
import dev.drover.model.status.ReportedClusterStatus;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Returns what the cluster knows and should outlive its nodes, for a backup. */
final class StateExporter {

  private final ReplicatedState replicatedState;

  StateExporter(ReplicatedState replicatedState) {
    this.replicatedState = replicatedState;
  }

  /** Responds with a snapshot without events, nodes and what runs there. */
  void export(ExportState command, LeaderCommandContext request) {
    ClusterStateSnapshot snapshot = replicatedState.current().snapshot();
    ReportedClusterStatus status = snapshot.status();
    ClusterStateSnapshot exported =
        new ClusterStateSnapshot(
            snapshot.index(),
            snapshot.configurationIndex(),
            snapshot.configurationName(),
            snapshot.configurationText(),
            snapshot.overrides(),
            snapshot.rulesIndex(),
            snapshot.rules(),
            new ReportedClusterStatus(
                status.quorate(), status.leader(), null, List.of(), status.tickets()),
            List.of(),
            List.of(),
            snapshot.lastChange(),
            snapshot.nodes());
    request.respondOk(new String(MessageCodec.encode(exported), StandardCharsets.UTF_8));
  }
}
