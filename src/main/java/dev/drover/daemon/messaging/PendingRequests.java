package dev.drover.daemon.messaging;

import dev.drover.daemon.core.NodeEventLoop;
import dev.drover.protocol.ClusterMessage;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.MemberRequest.ClientLeft;
import dev.drover.protocol.TrialTime;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Tracks requests sent to other nodes until a response, a timeout or a disconnect. On the event
 * loop only.
 */
public final class PendingRequests {
  private static final int MAX_PENDING = 1000;

  private record PendingRequest(String node, String verb, Consumer<CommandResponse> respond) {}

  private final NodeEventLoop loop;
  private final MessageSender messageSender;
  private final Duration timeout;
  private final Map<Long, PendingRequest> pending = new HashMap<>();
  private long lastNumber;

  /**
   * Creates an instance without requests.
   *
   * @param timeout how long to wait for a response; longer than the other node takes
   */
  public PendingRequests(NodeEventLoop loop, MessageSender messageSender, Duration timeout) {
    this.loop = loop;
    this.messageSender = messageSender;
    this.timeout = timeout;
  }

  /**
   * Sends a request to another node. There is always a response, even if the node sends none.
   *
   * @param request a command, whose number is replaced
   * @return the number with which it was sent; 0 if too many are pending
   */
  public long send(
      String node, ClusterMessage.CommandRequest request, Consumer<CommandResponse> response) {
    if (pending.size() >= MAX_PENDING) {
      response.accept(
          CommandResponse.unavailable(
              MAX_PENDING + " commands are already pending, which is the limit"));
      return 0;
    }
    long number = ++lastNumber;
    pending.put(number, new PendingRequest(node, request.command(), response));
    loop.schedule(
        TrialTime.extend(timeout, request.command()),
        () -> fail(number, "did not respond; it may have carried out the command"));
    if (!messageSender.send(
        node,
        new ClusterMessage.CommandRequest(
            number,
            request.requester(),
            request.command(),
            request.arguments(),
            request.certifiedAt()))) {
      fail(number, "is unreachable");
    }
    return number;
  }

  /**
   * Stops waiting for a response, and tells the receiver of the request that it need not finish. A
   * member of 0.7.0 does not know that notice, and finishes anyway.
   *
   * @param sender the name of this node
   */
  public void withdraw(String sender, String receiver, long number) {
    if (pending.remove(number) != null) {
      send(receiver, new ClientLeft(sender, number).sentFor(sender), response -> {});
    }
  }

  private void fail(long number, String problem) {
    PendingRequest request = pending.remove(number);
    if (request != null) {
      request.respond.accept(CommandResponse.unavailable("`" + request.node + "` " + problem));
    }
  }

  /** Handles that the last connection to a node has ended: its requests fail. */
  public void disconnected(String node) {
    failAll(request -> request.node.equals(node), "disconnected before it responded");
  }

  /** Fails the requests with a verb to some nodes, so that their sender can repeat them at once. */
  public void abandon(String verb, Predicate<String> nodes) {
    failAll(request -> request.verb.equals(verb) && nodes.test(request.node), "did not respond");
  }

  private void failAll(Predicate<PendingRequest> matches, String problem) {
    List<Long> unanswered =
        pending.entrySet().stream()
            .filter(entry -> matches.test(entry.getValue()))
            .map(Map.Entry::getKey)
            .toList();
    unanswered.forEach(number -> fail(number, problem + "; it may have carried out the command"));
  }

  /** Handles a response. It is ignored unless it comes from the node that got the request. */
  public void responseReceived(String from, CommandResponse response) {
    PendingRequest request = pending.get(response.requestId());
    if (request != null && request.node.equals(from)) {
      pending.remove(response.requestId());
      request.respond.accept(response);
    }
  }
}
