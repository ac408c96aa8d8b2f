package dev.drover.daemon.command.nodes;

import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.leader.EligibilityKeeper;
import dev.drover.daemon.membership.StartupLogSelection;
import dev.drover.protocol.ClusterMessage.CommandRequest;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import java.io.IOException;
import java.util.function.Consumer;

/** Lets the only member of a cluster continue from its damaged log. On the event loop only. */
public final class LogSalvageHandler {
  private final NodeContext context;
  private final StartupLogSelection log;
  private final EligibilityKeeper eligibility;

  public LogSalvageHandler(
      NodeContext context, StartupLogSelection log, EligibilityKeeper eligibility) {
    this.context = context;
    this.log = log;
    this.eligibility = eligibility;
  }

  /** Opens the readable part of the log. Rejects the command if another member may have a copy. */
  public void salvage(CommandRequest command, Consumer<CommandResponse> respond) {
    if (!log.needsSalvage()) {
      respond.accept(
          CommandResponse.rejected(
              "`%s` has no damaged log, or is not the only member%nhint: a pair uses `drover stonith confirm --accept-data-loss`; `drover status` shows what the cluster waits for"
                  .formatted(context.node())));
      return;
    }
    context
        .logger()
        .warn(command.requester() + " accepts the loss of the changes that the damaged log lacks");
    try {
      log.salvage(context.clock().instant());
      String result =
          "%s continues from the readable part of its log%nhint: check the configuration, which may lack the latest changes"
              .formatted(context.node());
      eligibility.explainVoiding(
          voiding -> respond.accept(CommandResponse.ok((result + "\n" + voiding).strip())));
    } catch (IOException e) {
      respond.accept(
          CommandResponse.rejected(
              "the log cannot be salvaged: %s%nhint: if nothing is readable, see docs/disaster-recovery.md"
                  .formatted(e.getMessage())));
    }
  }
}
