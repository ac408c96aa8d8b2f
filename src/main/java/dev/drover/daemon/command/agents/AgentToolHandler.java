package dev.drover.daemon.command.agents;

import dev.drover.daemon.command.LeaderCommandContext;
import dev.drover.daemon.command.LeaderHandler;
import dev.drover.daemon.command.TransientAttributeUpdates;
import dev.drover.daemon.command.agents.AgentToolRequests.AttributeScope;
import dev.drover.daemon.command.agents.AgentToolRequests.BanResource;
import dev.drover.daemon.command.agents.AgentToolRequests.ChangeAttribute;
import dev.drover.daemon.command.agents.AgentToolRequests.IsAttributeShared;
import dev.drover.daemon.command.agents.AgentToolRequests.ListAttributeValues;
import dev.drover.daemon.command.agents.AgentToolRequests.ListFormerValues;
import dev.drover.daemon.command.agents.AgentToolRequests.ListNodes;
import dev.drover.daemon.command.agents.AgentToolRequests.ListOperations;
import dev.drover.daemon.command.agents.AgentToolRequests.ListReachableNodes;
import dev.drover.daemon.command.agents.AgentToolRequests.LocateResource;
import dev.drover.daemon.command.agents.AgentToolRequests.QueryCib;
import dev.drover.daemon.command.agents.AgentToolRequests.QueryCibWithCommands;
import dev.drover.daemon.command.agents.AgentToolRequests.ReadAttribute;
import dev.drover.daemon.command.agents.AgentToolRequests.ReadEligibility;
import dev.drover.daemon.command.agents.AgentToolRequests.ReadMetaOption;
import dev.drover.daemon.command.agents.AgentToolRequests.ShowClusterStatus;
import dev.drover.daemon.command.agents.AgentToolRequests.ShowNodeNumber;
import dev.drover.daemon.command.agents.AgentToolRequests.ShowPlannedActions;
import dev.drover.daemon.command.agents.AgentToolRequests.ShowQuorum;
import dev.drover.daemon.command.agents.AgentToolRequests.WriteEligibility;
import dev.drover.daemon.core.ReplicatedState;
import dev.drover.daemon.membership.ReachableNodes;
import dev.drover.model.status.ClusterState;
import dev.drover.protocol.ArgumentBinding;
import dev.drover.protocol.ClusterMessage;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.CommandArguments;
import dev.drover.state.StatusDraft;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds the handler of each request that resource agents make by the tools which replace
 * Pacemaker's. On the event loop only.
 */
public final class AgentToolHandler {
  /** The only verb that worker nodes may use. */
  public static final String VERB = "agent";

  private final Map<String, LeaderHandler<CommandArguments>> handlers = new HashMap<>();
  private final Map<String, BiConsumer<CommandArguments, AgentQuery>> queryHandlers =
      new HashMap<>();
  private final ToolChangeOrder changeOrder = new ToolChangeOrder();
  private final AgentAttributeHandler attributes;
  private final ReplicatedState replicatedState;
  private final ReachableNodes reachableNodes;

  public AgentToolHandler(
      AgentAttributeHandler attributes,
      AgentQueryHandler queries,
      AgentEligibilityHandler eligibility,
      ReplicatedState replicatedState,
      ReachableNodes reachableNodes) {
    this.attributes = attributes;
    this.replicatedState = replicatedState;
    this.reachableNodes = reachableNodes;
    register("set", ChangeAttribute::readSet, attributes::change);
    register("delete", ChangeAttribute::readDelete, attributes::change);
    register("ban", bound(BanResource.class), attributes::ban);
    register(AgentToolRequests.WRITE_ELIGIBILITY, WriteEligibility::readWrite, eligibility::write);
    register(
        AgentToolRequests.DELETE_ELIGIBILITY, WriteEligibility::readDelete, eligibility::write);
    registerQuery(AgentToolRequests.READ_ELIGIBILITY, ReadEligibility::read, eligibility::read);
    registerQuery("get", ReadAttribute::read, attributes::read);
    registerQuery(
        AgentToolRequests.LIST_VALUES, bound(ListAttributeValues.class), attributes::listValues);
    registerQuery("is-shared", bound(IsAttributeShared.class), attributes::showWhetherShared);
    registerQuery("get-former", bound(ListFormerValues.class), attributes::listFormerValues);
    registerQuery("get-meta", bound(ReadMetaOption.class), attributes::readMetaOption);
    registerQuery("quorum", bound(ShowQuorum.class), queries::showQuorum);
    registerQuery("partition", bound(ListReachableNodes.class), queries::listReachableNodes);
    registerQuery("nodes", bound(ListNodes.class), queries::listNodes);
    registerQuery("node-number", bound(ShowNodeNumber.class), queries::showNodeNumber);
    registerQuery("status", ShowClusterStatus::read, queries::showStatus);
    registerQuery("plan", bound(ShowPlannedActions.class), queries::showPlannedActions);
    registerQuery("locate", bound(LocateResource.class), queries::locate);
    registerQuery("operations", bound(ListOperations.class), queries::listOperations);
    registerQuery("cib", bound(QueryCib.class), queries::queryCib);
    registerQuery(
        "cib-with-commands", bound(QueryCibWithCommands.class), queries::queryCibWithCommands);
  }

  private static <R> Function<CommandArguments, R> bound(Class<R> type) {
    return arguments -> ArgumentBinding.read(type, arguments);
  }

  private <C> void register(
      String kind, Function<CommandArguments, C> reader, LeaderHandler<C> handler) {
    handlers.put(kind, (arguments, request) -> handler.handle(reader.apply(arguments), request));
  }

  private <Q> void registerQuery(
      String kind, Function<CommandArguments, Q> reader, BiConsumer<Q, AgentQuery> handler) {
    queryHandlers.put(kind, (arguments, query) -> handler.accept(reader.apply(arguments), query));
    register(
        kind, reader, (command, request) -> handler.accept(command, attributes.queryOf(request)));
  }

  /** Returns why a worker node may not send a command; null if it may. */
  public static @Nullable String rejectionReason(
      String workerNode, ClusterMessage.CommandRequest command) {
    if (!command.command().equals(VERB)) {
      return "worker nodes may not send this command";
    }
    CommandArguments arguments = new CommandArguments(command.arguments());
    boolean isOwnAttribute =
        workerNode.equals(arguments.get("node"))
            && !AgentToolRequests.changesEligibility(arguments)
            && !AttributeScope.OPTION.sentName().equals(arguments.get("scope"));
    return AgentToolRequests.isChange(arguments) && !isOwnAttribute
        ? "`" + workerNode + "` is a worker node: expected a change of its own attributes"
        : null;
  }

  public void handle(CommandArguments arguments, LeaderCommandContext request) {
    String kind = AgentToolRequests.kindOf(arguments);
    LeaderHandler<CommandArguments> handler = handlers.get(kind);
    if (handler == null) {
      request.respond(CommandResponse.unknown(kind));
    } else if (!changeOrder.accept(request.requestedBy(), arguments)) {
      request.respond(CommandResponse.unavailable("a later request has arrived first"));
    } else {
      handler.handle(arguments, request);
    }
  }

  /**
   * Answers a query from the last replicated state, as that of a partition without quorum.
   *
   * @throws IllegalArgumentException if the request is invalid, or no query
   */
  public void answerWithoutLeader(CommandArguments arguments, Consumer<CommandResponse> respond) {
    String kind = AgentToolRequests.kindOf(arguments);
    BiConsumer<CommandArguments, AgentQuery> handler = queryHandlers.get(kind);
    if (handler == null) {
      throw new IllegalArgumentException("found the request `" + kind + "`, expected a query");
    }
    if (replicatedState.current().snapshot().index() == 0) {
      // An agent must not take an empty state for a cluster in which it is the first.
      respond.accept(CommandResponse.unavailable("the cluster has no leader"));
      return;
    }
    ClusterState known = replicatedState.current().state();
    StatusDraft draft = new StatusDraft(known);
    draft.setQuorum(false);
    known.status().nodes().stream()
        .filter(node -> node.belongsToCluster() && !reachableNodes.contains(node.name()))
        .forEach(node -> draft.node(node.name()).markLost());
    ClusterState state = draft.toState();
    handler.accept(
        arguments,
        new AgentQuery(
            state, node -> TransientAttributeUpdates.valuesWithPrivate(state, node), respond));
  }
}
