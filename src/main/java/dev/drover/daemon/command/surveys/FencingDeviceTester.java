package dev.drover.daemon.command.surveys;

import dev.drover.daemon.command.CommandDependencies;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.ReplicatedState;
import dev.drover.daemon.execution.FencingService;
import dev.drover.daemon.leader.LeadershipManager;
import dev.drover.daemon.messaging.Messaging;
import dev.drover.executor.process.ProgramRunner.ProgramResult.EndKind;
import dev.drover.fencing.agent.FenceAgent.FenceAgentResult;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.MemberRequest.RecordDeviceTest;
import dev.drover.protocol.OperatorRequest.TestDevice;
import java.util.function.Consumer;

/**
 * Asks a fencing device from this member whether it works. Every member does that itself, with or
 * without a leader, because every member may have to fence. On the event loop only.
 */
public final class FencingDeviceTester {

  private final NodeContext context;
  private final ReplicatedState replicatedState;
  private final FencingService fencingService;
  private final LeadershipManager leadership;
  private final Messaging messaging;

  public FencingDeviceTester(CommandDependencies dependencies) {
    this.context = dependencies.context();
    this.replicatedState = dependencies.replicatedState();
    this.fencingService = dependencies.localNode().fencingService();
    this.leadership = dependencies.leadershipManager();
    this.messaging = dependencies.messaging();
  }

  /**
   * Tests the device that the command names.
   *
   * @throws IllegalArgumentException if there is none of this name
   */
  public void run(TestDevice command, Consumer<CommandResponse> respond) {
    context
        .loop()
        .whenComplete(
            fencingService.testDevice(
                command.device(), replicatedState.current().state().configuration()),
            result ->
                record(
                    command.device(),
                    result,
                    faults -> respond.accept(toResponse(result, faults))));
  }

  /** Tells the leader the result, and passes on what its examination of the device has found. */
  private void record(String device, FenceAgentResult result, Consumer<String> then) {
    String leader =
        leadership.activeLeader() == null ? leadership.reachableLeader() : context.node();
    if (leader == null) {
      then.accept("");
      return;
    }

    // If the agent has not run, the examination finds out whether it could.
    boolean hasFailed = !result.hasSucceeded() && result.endKind() != EndKind.NOT_STARTED;
    var request = new RecordDeviceTest(context.node(), device, hasFailed ? result.reason() : null);
    messaging
        .pendingRequests()
        .send(
            leader,
            request.sentFor(context.node()),
            response -> then.accept(response.succeeded() ? response.text() : ""));
  }

  private static CommandResponse toResponse(FenceAgentResult result, String faults) {
    if (!result.hasSucceeded()) {
      return CommandResponse.rejected(result.reason());
    }
    return faults.isEmpty()
        ? CommandResponse.ok("works (%d ms)".formatted(result.duration().toMillis()))
        : CommandResponse.rejected(faults);
  }
}
