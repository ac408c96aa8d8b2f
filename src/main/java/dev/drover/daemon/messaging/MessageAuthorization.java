package dev.drover.daemon.messaging;

import dev.drover.protocol.ClusterMessage;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.NodeReport;
import dev.drover.protocol.OperationAssignment;
import dev.drover.protocol.OperationReport;
import dev.drover.transport.peer.PeerIdentity;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides which role may send which message. No node may send a message for another node. */
public final class MessageAuthorization {
  /** A witness and a worker node may send an answer; without a request it is ignored. */
  private static final Set<Class<? extends ClusterMessage>> WITNESS_MESSAGES =
      Set.of(
          ClusterMessage.LogStatus.class,
          ClusterMessage.MemberHealth.class,
          ClusterMessage.NodeListMessage.class,
          ClusterMessage.LeaseRequest.class,
          CommandResponse.class);

  private static final Set<Class<? extends ClusterMessage>> WORKER_MESSAGES =
      Set.of(
          ClusterMessage.NodeReportMessage.class,
          ClusterMessage.OperationResultMessage.class,
          ClusterMessage.LeaseRequest.class,
          ClusterMessage.ShutdownRequest.class,
          ClusterMessage.CommandRequest.class,
          CommandResponse.class);

  private static final Set<Class<? extends ClusterMessage>> OPERATOR_MESSAGES =
      Set.of(ClusterMessage.CommandRequest.class);

  private MessageAuthorization() {}

  /** Returns why a message is rejected, as the end of a sentence; null if it is allowed. */
  public static @Nullable String rejectionReason(PeerIdentity from, ClusterMessage message) {
    boolean isAllowed =
        switch (from.role()) {
          case MEMBER -> true;
          case WITNESS -> WITNESS_MESSAGES.contains(message.getClass());
          case WORKER -> WORKER_MESSAGES.contains(message.getClass());
          case OPERATOR, LIMITED_OPERATOR, READER -> OPERATOR_MESSAGES.contains(message.getClass());
        };
    if (!isAllowed) {
      return "sent a message that the role `%s` may not send: %s"
          .formatted(from.role().text(), message.getClass().getSimpleName());
    }
    return nodesNamedIn(message)
        .filter(node -> !node.equals(from.name()))
        .findFirst()
        .map(node -> "sent a message for `" + node + "`: rejected")
        .orElse(null);
  }

  /** Returns the nodes in whose name a message is sent. */
  private static Stream<String> nodesNamedIn(ClusterMessage message) {
    if (message instanceof ClusterMessage.NodeReportMessage report) {
      NodeReport nodeReport = report.report();
      Stream<OperationAssignment> assignments =
          Stream.concat(
              nodeReport.runningOperations().stream(),
              nodeReport.unconfirmedResults().stream().map(OperationReport::assignment));
      return Stream.concat(
          Stream.of(nodeReport.node()),
          assignments.map(assignment -> assignment.operation().node()));
    } else if (message instanceof ClusterMessage.OperationResultMessage result) {
      return Stream.of(result.report().assignment().operation().node());
    } else if (message instanceof ClusterMessage.LeaseRequest leaseRequest) {
      return Stream.of(leaseRequest.node());
    } else if (message instanceof ClusterMessage.ShutdownRequest leave) {
      return Stream.of(leave.node());
    } else if (message instanceof ClusterMessage.LogStatus logStatus) {
      return Stream.of(logStatus.node());
    }
    return Stream.empty();
  }
}
