package dev.drover.daemon.command.nodes;

import dev.drover.analysis.observation.NodeHosts;
import dev.drover.daemon.command.CommandDependencies;
import dev.drover.daemon.command.LeaderCommandContext;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.leader.NodeListUpdater;
import dev.drover.format.ShellCommand;
import dev.drover.model.fact.ClusterProblem;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.NameCheck;
import dev.drover.protocol.OperatorRequest.CancelNodeChange;
import dev.drover.protocol.OperatorRequest.ChangeNodes;
import dev.drover.protocol.OperatorRequest.ShowNodes;
import dev.drover.protocol.ResponseData;
import dev.drover.transport.peer.NodeList;
import dev.drover.transport.peer.NodeList.Change;
import dev.drover.transport.peer.NodeList.NewNode;
import dev.drover.transport.peer.NodeList.Phase;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Begins and cancels changes of nodes for an operator. {@link NodeListUpdater} carries them out. On
 * the event loop only.
 */
public final class NodeChangeHandler {
  private final NodeContext context;
  private final NodeListUpdater updater;
  private final NodeChangeCheck check;
  private final FenceabilityCheck fenceability;

  public NodeChangeHandler(CommandDependencies dependencies) {
    this.context = dependencies.context();
    this.updater = dependencies.nodeListUpdater();
    this.check = new NodeChangeCheck(dependencies);
    this.fenceability = new FenceabilityCheck(context, dependencies.localNode().fencingService());
  }

  public void show(ShowNodes command, LeaderCommandContext request) {
    String progress =
        updater
            .describeChange()
            .map(NodeHosts.of(context.site())::applyTo)
            .map(NodeChangeHandler::describe)
            .orElse("");
    request.respond(
        CommandResponse.ok(progress)
            .withData(ResponseData.EMPTY.withNodes(context.site().nodeList())));
  }

  private static String describe(ClusterProblem progress) {
    String command = ShellCommand.of(progress.remedy());
    return progress.sentence() + (command == null ? "" : "\n  $ " + command);
  }

  public void change(ChangeNodes command, LeaderCommandContext request) {
    NodeList list = context.site().nodeList();
    Change running = list.change();
    if (hasBegun(command, list)) {
      show(new ShowNodes(), request);
    } else if (running != null
        && !(running.node().equals(command.leaving())
            && (running.phase() != Phase.LEAVING || running.abortsArrival()))) {
      request.reject(
          running.describe()
              + ", and only one change runs at a time\nhint: see `drover status` for what it waits for, or run `drover cluster node cancel`");
    } else {
      begin(command, list, request);
    }
  }

  /** Returns whether the same command was accepted before, so that repeating it is harmless. */
  private boolean hasBegun(ChangeNodes command, NodeList list) {
    String leaving = command.leaving();
    NewNode arriving = command.arriving();
    Change running = list.change();
    if (running != null && leaving != null && list.isIn(Phase.LEAVING, leaving)) {
      return isSame(running.successor(), arriving);
    }
    if (arriving != null && arriving.name().equals(leaving)) {
      return list.contains(arriving)
          && (list.isChanging(arriving.name()) || updater.isConnected(arriving.name()));
    }
    return (leaving == null || list.wasRemoved(leaving))
        && (arriving == null
            || (list.contains(arriving) && !list.isIn(Phase.LEAVING, arriving.name())));
  }

  private static boolean isSame(@Nullable NewNode one, @Nullable NewNode other) {
    return one == null || other == null
        ? one == null && other == null
        : one.name().equals(other.name()) && Objects.equals(one.voter(), other.voter());
  }

  public void cancel(CancelNodeChange command, LeaderCommandContext request) {
    NodeList list = context.site().nodeList();
    Change running = list.change();
    if (running == null) {
      show(new ShowNodes(), request);
    } else if (running.phase() != Phase.LEAVING || running.abortsArrival()) {
      change(new ChangeNodes(running.node(), null, command.isForced(), true), request);
    } else {
      append(
          list,
          list.withChange(null),
          "the removal of " + running.node() + " is cancelled",
          new LeaderCommandContext(
              request.leader(),
              request.requestedBy(),
              response -> {
                // Its reports were ignored if it had been stopped.
                request.leader().announceLeadership(running.node());
                request.respond(response);
              }));
    }
  }

  private void begin(ChangeNodes command, NodeList list, LeaderCommandContext request) {
    String leaving = command.leaving();
    NewNode arriving = command.arriving();
    if (leaving != null) {
      NameCheck.check("node", leaving, list.names());
    }
    NodeList remaining = leaving == null ? list : list.without(leaving);
    NodeList result = arriving == null ? remaining : remaining.with(arriving);
    Optional<String> problem =
        check.findProblem(command, list, remaining, result, request.leader());
    if (problem.isPresent()) {
      request.reject(problem.get());
      return;
    }
    Change running = list.change();
    boolean keepsSize =
        result.members().size() == list.members().size()
            && (running == null || running.keepsSize());
    Change change =
        leaving == null
            ? new Change(
                Phase.AWAITED,
                Objects.requireNonNull(arriving).name(),
                null,
                false,
                false,
                request.requestedBy(),
                context.currentTimeMillis())
            : new Change(
                Phase.LEAVING,
                leaving,
                arriving,
                keepsSize,
                running != null,
                request.requestedBy(),
                context.currentTimeMillis());
    Runnable start =
        () ->
            append(
                list,
                (leaving == null ? result : list).withChange(change),
                change.describe(),
                request);
    if (command.isForced()) {
      start.run();
    } else {
      fenceability.check(
          list,
          result,
          request.leader(),
          unfenceable -> unfenceable.ifPresentOrElse(reason -> request.reject(reason), start));
    }
  }

  private void append(NodeList present, NodeList next, String event, LeaderCommandContext request) {
    updater.append(
        request.leader(),
        present.version(),
        next,
        request.requestedBy() + ": " + event,
        response -> {
          if (response.succeeded()) {
            show(new ShowNodes(), request);
          } else {
            request.respond(response);
          }
        });
  }
}
