package dev.drover.daemon.command.nodes;

import dev.drover.analysis.observation.MachineAnswer;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.membership.MachineProbe;
import dev.drover.daemon.membership.ReachableNodes;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.OperatorRequest.ConfirmPoweredOff;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * Rejects the confirmation that a node is off while its machine answers. Each member that gets the
 * command checks that, because the leader may have other links or an older release. On the event
 * loop only.
 */
public final class PowerOffCheck {
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(1);

  private final NodeContext context;
  private final ReachableNodes reachableNodes;
  private final MachineProbe probe;

  public PowerOffCheck(NodeContext context, ReachableNodes reachableNodes, MachineProbe probe) {
    this.context = context;
    this.reachableNodes = reachableNodes;
    this.probe = probe;
  }

  /** Probes the machine, and then either responds with a rejection or lets the command proceed. */
  public void run(ConfirmPoweredOff command, Consumer<CommandResponse> respond, Runnable proceed) {
    String node = command.node();
    // The handlers reject a node whose daemon is reachable, even if the command is forced.
    boolean isReachable = node.equals(context.node()) || reachableNodes.sendsHeartbeats(node);
    if (command.isForced() || isReachable) {
      proceed.run();
      return;
    }
    context
        .loop()
        .whenComplete(
            probe.probe(List.of(node), PROBE_TIMEOUT),
            answers -> {
              MachineAnswer answer = answers.get(node);
              if (answer == null) {
                proceed.run();
              } else {
                respond.accept(rejection(node, answer));
              }
            });
  }

  private CommandResponse rejection(String node, MachineAnswer answer) {
    return CommandResponse.rejected(
        ("`%s` is not off: its machine answers `%s` at %s, so its services may still run%n"
                + "hint: start Drover there, or power the machine off and run the command again%n"
                + "hint: use `--force` only if you have checked that no service of the cluster runs there, or that another device answers at that address%n"
                + "hint: after `--force`, reboot a member of a pair before its daemon starts again")
            .formatted(node, context.node(), answer.address().host()));
  }
}
