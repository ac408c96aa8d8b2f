package dev.drover.daemon.command;

import dev.drover.controller.protocol.ClusterMessage;
import dev.drover.daemon.command.AgentToolRequests.AttributeScope;
import dev.drover.daemon.command.AgentToolRequests.BanResource;
import dev.drover.daemon.command.AgentToolRequests.ChangeAttribute;
import dev.drover.daemon.command.AgentToolRequests.ListAttributeValues;
import dev.drover.daemon.command.AgentToolRequests.ListNodes;
import dev.drover.daemon.command.AgentToolRequests.ListOperations;
import dev.drover.daemon.command.AgentToolRequests.ListReachableNodes;
import dev.drover.daemon.command.AgentToolRequests.LocateResource;
import dev.drover.daemon.command.AgentToolRequests.QueryCib;
import dev.drover.daemon.command.AgentToolRequests.ReadAttribute;
import dev.drover.daemon.command.AgentToolRequests.ReadMetaOption;
import dev.drover.daemon.command.AgentToolRequests.ShowClusterStatus;
import dev.drover.daemon.command.AgentToolRequests.ShowNodeNumber;
import dev.drover.daemon.command.AgentToolRequests.ShowPlannedActions;
import dev.drover.daemon.command.AgentToolRequests.ShowQuorum;
import dev.drover.daemon.command.CommandRouter.LeaderCommandContext;
import dev.drover.daemon.command.CommandRouter.LeaderCommandDispatcher;
import dev.drover.daemon.command.ParsedOperatorCommands.CommandArguments;
import org.jspecify.annotations.Nullable;

/**
 * Finds the handler of each request that resource agents make by the tools which replace
 * Pacemaker's. On the event loop only.
 */
public final class AgentToolHandler {
  /** The only verb that worker nodes may use. */
  public static final String VERB = "agent";

  private final LeaderCommandDispatcher requests = new LeaderCommandDispatcher();

  AgentToolHandler(AgentAttributeHandler attributes, AgentQueryHandler queries) {
    requests.register("get", ReadAttribute::read, attributes::read);
    requests.register("get-all", ListAttributeValues::read, attributes::listValues);
    requests.register("get-meta", ReadMetaOption::read, attributes::readMetaOption);
    requests.register("set", ChangeAttribute::readSet, attributes::change);
    requests.register("delete", ChangeAttribute::readDelete, attributes::change);
    requests.register("ban", BanResource::read, attributes::ban);
    requests.register("quorum", arguments -> new ShowQuorum(), queries::showQuorum);
    requests.register(
        "partition", arguments -> new ListReachableNodes(), queries::listReachableNodes);
    requests.register("nodes", arguments -> new ListNodes(), queries::listNodes);
    requests.register("node-number", ShowNodeNumber::read, queries::showNodeNumber);
    requests.register("status", ShowClusterStatus::read, queries::showStatus);
    requests.register("plan", arguments -> new ShowPlannedActions(), queries::showPlannedActions);
    requests.register("locate", LocateResource::read, queries::locate);
    requests.register("operations", ListOperations::read, queries::listOperations);
    requests.register("cib", QueryCib::read, queries::queryCib);
  }

  /** Returns why a worker node may not send a command; null if it may. */
  static @Nullable String rejectionReason(
      String workerNode, ClusterMessage.CommandRequest command) {
    if (!command.command().equals(VERB)) {
      return "worker nodes may not send this command";
    }
    CommandArguments arguments = new CommandArguments(command.arguments());
    boolean isOwnAttribute =
        workerNode.equals(arguments.get("node"))
            && !AttributeScope.OPTION.sentName().equals(arguments.get("scope"));
    return AgentToolRequests.isChange(arguments) && !isOwnAttribute
        ? "`" + workerNode + "` is a worker node: expected a change of its own attributes"
        : null;
  }

  void handle(CommandArguments arguments, LeaderCommandContext request) {
    requests.execute(AgentToolRequests.kindOf(arguments), arguments, request);
  }
}
