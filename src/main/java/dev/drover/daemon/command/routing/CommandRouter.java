package dev.drover.daemon.command.routing;

import dev.drover.daemon.command.CommandDependencies;
import dev.drover.daemon.command.LeaderCommandContext;
import dev.drover.daemon.command.ReaderResponseMasking;
import dev.drover.daemon.command.agents.AgentToolHandler;
import dev.drover.daemon.command.reports.OlderLeaderStatus;
import dev.drover.daemon.command.surveys.ClusterObserver;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.ReplicatedState;
import dev.drover.daemon.leader.ActiveLeader;
import dev.drover.daemon.leader.EligibilityKeeper;
import dev.drover.daemon.leader.LeadershipManager;
import dev.drover.daemon.membership.FailureDetector;
import dev.drover.daemon.messaging.MessageSender;
import dev.drover.daemon.messaging.NodeConnections;
import dev.drover.daemon.messaging.PendingRequests;
import dev.drover.protocol.ArgumentBinding;
import dev.drover.protocol.ClusterMessage;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.CommandArguments;
import dev.drover.protocol.OperatorRequest.ConfirmPoweredOff;
import dev.drover.protocol.OperatorRequest.ExplainSubject;
import dev.drover.protocol.OperatorRequest.ShowStatus;
import dev.drover.protocol.ResponseData;
import dev.drover.state.OperatorRevocation;
import dev.drover.transport.Connection;
import dev.drover.transport.peer.NodeList;
import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.peer.PeerRole;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Receives commands, and has them carried out by this member if it leads. Every other member
 * forwards them to the leader. On the event loop only.
 */
public final class CommandRouter {
  /** Verbs that only members may send begin with this. */
  private static final String MEMBER_VERB_PREFIX = "member-";

  private static final Duration LEADER_POLL_INTERVAL = Duration.ofMillis(250);
  private static final int MAX_LEADER_POLLS = 20;

  private final NodeContext context;
  private final FailureDetector failureDetector;
  private final MessageSender messageSender;
  private final NodeConnections connections;
  private final PendingRequests pendingRequests;
  private final LeadershipManager leadershipManager;
  private final ReplicatedState replicatedState;
  private final CommandHandlers handlers;
  private final OlderLeaderStatus olderLeaderStatus;

  public CommandRouter(
      CommandDependencies dependencies, ClusterObserver observer, FailureDetector failureDetector) {
    this.failureDetector = failureDetector;
    this.context = dependencies.context();
    this.messageSender = dependencies.messaging().sender();
    this.connections = dependencies.messaging().connections();
    this.pendingRequests = dependencies.messaging().pendingRequests();
    this.leadershipManager = dependencies.leadershipManager();
    this.replicatedState = dependencies.replicatedState();
    this.handlers = new CommandHandlers(dependencies, observer);
    this.olderLeaderStatus = new OlderLeaderStatus(dependencies);
  }

  /**
   * Handles a command that arrived, and sends the response back.
   *
   * @param connection null if this node sent the command to itself
   */
  public void commandReceived(
      PeerIdentity from, @Nullable Connection connection, ClusterMessage.CommandRequest command) {
    if (connection == null) {
      Consumer<CommandResponse> reply = response -> messageSender.send(from.name(), response);
      handle(from, Instant.EPOCH, command, reply, new CompletableFuture<>());
      return;
    }
    WaitingClients.Client client = handlers.clients.add(connection, command.requestId());
    Consumer<CommandResponse> reply =
        response -> {
          handlers.clients.remove(client);
          NodeConnections.send(connection, response);
        };
    handle(from, connection.certificateTime(), command, reply, client.disconnection());
  }

  /** Ends the previews whose response would be sent over a connection that has ended. */
  public void connectionClosed() {
    handlers.clients.retainConnected(connections::isOpen);
  }

  /**
   * Carries out a command if its sender may give it, and masks the response for that sender.
   *
   * @param certificateTime when the sender's certificate was created
   * @param disconnection completes on any thread if the sender leaves before the response
   */
  public void handle(
      PeerIdentity from,
      Instant certificateTime,
      ClusterMessage.CommandRequest command,
      Consumer<CommandResponse> reply,
      CompletableFuture<Void> disconnection) {
    Consumer<CommandResponse> respond =
        response -> {
          CommandResponse visible =
              ReaderResponseMasking.mask(
                  from, command.command(), response, replicatedState.current().state());
          reply.accept(
              new CommandResponse(
                  command.requestId(), visible.exitCode(), visible.text(), dataFor(from, visible)));
        };
    boolean isOriginalSender = from.role().isOperator() || from.role() == PeerRole.WORKER;
    String requestedBy = isOriginalSender ? from.name() : command.requester();
    // The leader checks this again, because a follower may not know of a removal yet.
    Long certifiedAt = null;
    if (from.role().isOperator()) {
      certifiedAt = certificateTime.toEpochMilli();
    } else if (!isOriginalSender) {
      certifiedAt = command.certifiedAt();
    }
    String rejectionReason =
        isRemoved(requestedBy, certifiedAt)
            ? "the operator `%s` was removed%nhint: create a new certificate with `drover cluster operator add`"
                .formatted(requestedBy)
            : rejectionReason(from, command);
    if (rejectionReason != null) {
      respond.accept(CommandResponse.rejected(rejectionReason));
      return;
    }
    execute(
        new ClusterMessage.CommandRequest(
            command.requestId(),
            requestedBy,
            CommandPermissions.permittedVerb(from, command.command()),
            command.arguments(),
            certifiedAt),
        respond,
        disconnection);
  }

  /** Adds the list of nodes, so that the site files of operators follow it. */
  private @Nullable ResponseData dataFor(PeerIdentity receiver, CommandResponse response) {
    NodeList nodes = context.site().replicatedNodes();
    return nodes == null || !receiver.role().isOperator() || response.result().nodes() != null
        ? response.data()
        : response.result().withNodes(nodes);
  }

  private boolean isRemoved(String operator, @Nullable Long certifiedAt) {
    if (certifiedAt != null
        && PeerIdentity.isValidName(operator)
        && context
            .site()
            .revokes(
                new PeerIdentity(context.site().cluster(), PeerRole.OPERATOR, operator),
                Instant.ofEpochMilli(certifiedAt))) {
      return true;
    }

    return certifiedAt != null
        && OperatorRevocation.isRevoked(
            replicatedState.current().snapshot().overrides(),
            operator,
            Instant.ofEpochMilli(certifiedAt));
  }

  private @Nullable String rejectionReason(
      PeerIdentity from, ClusterMessage.CommandRequest command) {
    if (from.role() == PeerRole.WORKER) {
      return AgentToolHandler.rejectionReason(from.name(), command);
    }
    if (!from.role().isOperator()) {
      return null;
    }

    return command.command().startsWith(MEMBER_VERB_PREFIX)
        ? "`" + command.command() + "` is for members only"
        : CommandPermissions.rejectionReason(from, command);
  }

  /** Handles a request that a resource agent on this node makes by one of its tools. */
  public void toolRequestReceived(
      Map<String, String> arguments, Consumer<CommandResponse> respond) {
    execute(
        new ClusterMessage.CommandRequest(0, context.node(), AgentToolHandler.VERB, arguments),
        respond,
        new CompletableFuture<>());
  }

  /** Answers a query of a resource agent on this node from the last replicated state. */
  public void answerToolWithoutLeader(
      Map<String, String> arguments, Consumer<CommandResponse> respond) {
    try {
      handlers.agentTools.answerWithoutLeader(new CommandArguments(arguments), respond);
    } catch (IllegalArgumentException invalid) {
      respond.accept(CommandResponse.invalid(String.valueOf(invalid.getMessage())));
    }
  }

  private void execute(
      ClusterMessage.CommandRequest command,
      Consumer<CommandResponse> respond,
      CompletableFuture<Void> disconnection) {
    Runnable proceed = () -> execute(command, respond, disconnection, 0);
    if (!command.command().equals(ConfirmPoweredOff.VERB)) {
      proceed.run();
      return;
    }
    try {
      handlers.powerOffCheck.run(readConfirmation(command), respond, proceed);
    } catch (IllegalArgumentException invalid) {
      respond.accept(CommandResponse.invalid(String.valueOf(invalid.getMessage())));
    }
  }

  private void execute(
      ClusterMessage.CommandRequest command,
      Consumer<CommandResponse> respond,
      CompletableFuture<Void> disconnection,
      int finishedLeaderPolls) {
    try {
      route(command, respond, disconnection, finishedLeaderPolls);
    } catch (IllegalArgumentException invalid) {
      respond.accept(CommandResponse.invalid(String.valueOf(invalid.getMessage())));
    } catch (RuntimeException error) {
      respond.accept(CommandResponse.unavailable("the command failed: " + error));
      if (command.command().equals(ConfirmPoweredOff.VERB)) {
        throw error; // it may have interrupted the failover of a pair
      }
      // A command that is repeated must not end one daemon after the other. It can have changed
      // only the leader's state, which the next periodic check takes from the log again.
      context.logger().logInternalError(error);
      leadershipManager.stopDeciding();
    }
  }

  private void route(
      ClusterMessage.CommandRequest command,
      Consumer<CommandResponse> respond,
      CompletableFuture<Void> disconnection,
      int finishedLeaderPolls) {
    if (command.command().equals(ConfirmPoweredOff.VERB)) {
      failureDetector.stopWaitingFor(readConfirmation(command).node());
    }
    CommandTable.Command known = CommandTable.find(command.command());
    ActiveLeader activeLeader = leadershipManager.activeLeader();
    if (known instanceof CommandTable.LocalCommand local) {
      local.handler().apply(handlers).handle(command, respond, disconnection);
    } else if (activeLeader == null || needsNewLog(command)) {
      routeToLeader(command, respond, disconnection, finishedLeaderPolls);
    } else if (known instanceof CommandTable.LeaderCommand forLeader) {
      LeaderCommandContext request =
          new LeaderCommandContext(
              activeLeader,
              command.requester(),
              respond,
              () ->
                  handlers.forecasts.checkBasis(command, activeLeader.clusterController().state()),
              disconnection);
      request.ifForecastHolds(() ->
          forLeader
              .handler()
              .apply(handlers)
              .handle(new CommandArguments(command.arguments()), request));
    } else {
      respond.accept(CommandResponse.unknown(command.command()));
    }
  }

  private boolean needsNewLog(ClusterMessage.CommandRequest command) {
    return command.command().equals(ConfirmPoweredOff.VERB)
        && handlers.leaderlessConfirmation.needsNewLog(readConfirmation(command).node());
  }

  /** Forwards a command to the leader. If there is none, this waits some seconds for the next. */
  private void routeToLeader(
      ClusterMessage.CommandRequest command,
      Consumer<CommandResponse> respond,
      CompletableFuture<Void> disconnection,
      int finishedLeaderPolls) {
    CommandResponse confirmation =
        command.command().equals(ConfirmPoweredOff.VERB) ? confirmPoweredOff(command) : null;
    String leader = leadershipManager.reachableLeader();
    if (confirmation != null && confirmation.exitCode() == CommandResponse.OK) {
      respondOnceLeading(command.requester(), voidEligibility(command, respond), 0);
    } else if (confirmation != null) {
      respond.accept(confirmation);
    } else if (command.command().equals(AgentToolHandler.VERB)
        && !command.requester().equals(context.node())) {
      // The sender repeats it. A forwarded copy could arrive after its later changes.
      respond.accept(CommandResponse.unavailable("`" + context.node() + "` is not the leader"));
    } else if (leader != null && !leader.equals(context.node())) {
      long number = forward(leader, command, respond);
      context
          .loop()
          .whenComplete(
              disconnection, left -> pendingRequests.withdraw(context.node(), leader, number));
    } else if (command.command().equals(ShowStatus.VERB)) {
      showLastKnownStatus(command, respond);
    } else if (command.command().equals(ExplainSubject.VERB)
        && explainsWithoutLeader(finishedLeaderPolls)) {
      handlers.explanations.explainWithoutLeader(
          ExplainSubject.read(new CommandArguments(command.arguments())), respond);
    } else if (finishedLeaderPolls < MAX_LEADER_POLLS
        && !command.command().equals(AgentToolHandler.VERB)) {
      // Agents' requests are repeated by their sender, which knows whether they are still current.
      context
          .loop()
          .schedule(
              LEADER_POLL_INTERVAL,
              () -> execute(command, respond, disconnection, finishedLeaderPolls + 1));
    } else {
      respond.accept(
          CommandResponse.unavailable(
              "the cluster has no leader%nhint: run `drover status` to check whether a majority of the members is up"
                  .formatted()));
    }
  }

  /** An election may soon bring a leader, which knows more. */
  private boolean explainsWithoutLeader(int finishedLeaderPolls) {
    return handlers.explanations.decidesAlone()
        || (finishedLeaderPolls >= MAX_LEADER_POLLS && handlers.explanations.knowsCluster());
  }

  private ClusterMessage.@Nullable CommandResponse confirmPoweredOff(
      ClusterMessage.CommandRequest command) {
    ConfirmPoweredOff confirmation = readConfirmation(command);
    return handlers.leaderlessConfirmation.confirm(
        confirmation.node(), command.requester(), confirmation.isLossAccepted());
  }

  private static ConfirmPoweredOff readConfirmation(ClusterMessage.CommandRequest command) {
    return ArgumentBinding.read(ConfirmPoweredOff.class, new CommandArguments(command.arguments()));
  }

  /**
   * Voids the records if a confirmation accepts a loss, and returns what adds that to its response.
   */
  private Consumer<CommandResponse> voidEligibility(
      ClusterMessage.CommandRequest command, Consumer<CommandResponse> respond) {
    if (!readConfirmation(command).isLossAccepted()) {
      return respond;
    }
    EligibilityKeeper eligibility = leadershipManager.eligibility();
    eligibility.lossAccepted();
    return response -> {
      if (response.succeeded()) {
        eligibility.explainVoiding(text -> respond.accept(response.withText(text)));
      } else {
        respond.accept(response);
      }
    };
  }

  /** Responds to a confirmation once this member has continued alone, and has committed that. */
  private void respondOnceLeading(
      String requestedBy, Consumer<CommandResponse> respond, int finishedLeaderPolls) {
    ActiveLeader leader = leadershipManager.activeLeader();
    if (leader != null) {
      new LeaderCommandContext(leader, requestedBy, respond).respondOnceCommitted("");
    } else if (finishedLeaderPolls < 2 * MAX_LEADER_POLLS) {
      context
          .loop()
          .schedule(
              LEADER_POLL_INTERVAL,
              () -> respondOnceLeading(requestedBy, respond, finishedLeaderPolls + 1));
    } else {
      respond.accept(
          CommandResponse.unavailable(
              "this member is not the leader yet\nhint: check `drover status`"));
    }
  }

  /** Returns the number of the forwarded request. */
  private long forward(
      String leader, ClusterMessage.CommandRequest command, Consumer<CommandResponse> respond) {
    return pendingRequests.send(
        leader,
        command,
        response -> {
          if (!command.command().equals(ShowStatus.VERB)
              || response.exitCode() == CommandResponse.INVALID) {
            respond.accept(response);
          } else if (response.exitCode() == CommandResponse.UNAVAILABLE) {
            showLastKnownStatus(command, respond);
          } else {
            ShowStatus status = ShowStatus.read(new CommandArguments(command.arguments()));
            respond.accept(olderLeaderStatus.complete(leader, status, response));
          }
        });
  }

  private void showLastKnownStatus(
      ClusterMessage.CommandRequest command, Consumer<CommandResponse> respond) {
    handlers.status.respond(
        ShowStatus.read(new CommandArguments(command.arguments())), null, respond);
  }
}
