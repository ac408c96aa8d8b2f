package dev.drover.daemon.command;

import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.ReplicatedState;
import dev.drover.daemon.execution.FencingService;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.OperatorRequest.TestDevice;
import java.util.function.Consumer;

/**
 * Asks a fencing device from this member whether it works. Every member does that itself, with or
 * without a leader, because every member may have to fence. On the event loop only.
 */
final class FencingDeviceTester {

  private final NodeContext context;
  private final ReplicatedState replicatedState;
  private final FencingService fencingService;

  FencingDeviceTester(
      NodeContext context, ReplicatedState replicatedState, FencingService fencingService) {
    this.context = context;
    this.replicatedState = replicatedState;
    this.fencingService = fencingService;
  }

  /**
   * Tests the device that the command names.
   *
   * @throws IllegalArgumentException if there is none of this name
   */
  void run(TestDevice command, Consumer<CommandResponse> respond) {
    var unused =
        fencingService
            .testDevice(command.device(), replicatedState.current().state().configuration())
            .thenAccept(
                result ->
                    context
                        .loop()
                        .execute(
                            () ->
                                respond.accept(
                                    result.hasSucceeded()
                                        ? CommandResponse.ok(
                                            "works (%d ms)".formatted(result.duration().toMillis()))
                                        : CommandResponse.rejected(result.reason()))));
  }
}
