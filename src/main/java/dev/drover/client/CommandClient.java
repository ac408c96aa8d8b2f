package dev.drover.client;

import dev.drover.change.ClusterSession;
import dev.drover.change.ClusterStore;
import dev.drover.change.InterruptionNotice;
import dev.drover.change.Polling;
import dev.drover.protocol.ClusterMessage;
import dev.drover.protocol.OperatorRequest;
import dev.drover.protocol.socket.CommandSocket;
import dev.drover.protocol.socket.CommandSocket.EncodedResponse;
import dev.drover.transport.peer.NodeList;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import java.io.IOException;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Sends an operator's command to the first member that answers. */
public final class CommandClient {
  private final ClusterAccess access;
  private final SiteConfiguration site;
  private final @Nullable CommandSocket socket;
  private final Consumer<NodeList> onLaterNodes;

  /**
   * Creates a client with the certificate that the site file names.
   *
   * @throws IllegalArgumentException if it is a node's certificate, which only the node's daemon
   *     may use
   */
  public CommandClient(SiteConfiguration site) {
    this(ClusterAccess.NETWORK, site);
  }

  /** Creates a client that reaches the members in a given way. */
  public CommandClient(ClusterAccess access, SiteConfiguration site) {
    this(access, site, null, nodes -> {});
  }

  /** Creates a client that prefers the daemon of this machine, if it has a socket. */
  public CommandClient(SiteConfiguration site, @Nullable CommandSocket socket) {
    this(ClusterAccess.NETWORK, site, socket, nodes -> {});
  }

  /** Creates a client that reports a list of nodes if it is later than that of its site file. */
  public CommandClient(
      ClusterAccess access,
      SiteConfiguration site,
      @Nullable CommandSocket socket,
      Consumer<NodeList> onLaterNodes) {
    this.onLaterNodes = onLaterNodes;
    if (site.role() != PeerRole.OPERATOR) {
      throw new IllegalArgumentException(
          "the role `" + site.role().text() + "`: expected `operator`");
    }
    this.access = access;
    this.site = site;
    this.socket = socket;
  }

  /** Returns the operator's site file. */
  public SiteConfiguration site() {
    return site;
  }

  /** Returns the route to the daemon of this machine; null if commands need the network. */
  public @Nullable LocalRoute localRoute() {
    if (socket == null) {
      return null;
    }
    LocalRoute route = new LocalRoute(socket, site.tls().certificate(), site.tls().key());
    return route.hasCredentials() ? route : null;
  }

  /** Returns whether a response has a later list of nodes than the site file. */
  public boolean hasLaterNodes(ClusterMessage.CommandResponse response) {
    return findLaterNodes(site, response) != null;
  }

  private static @Nullable NodeList findLaterNodes(
      SiteConfiguration site, ClusterMessage.CommandResponse response) {
    NodeList nodes = response.result().nodes();
    return nodes != null && nodes.version() > site.nodeList().version() ? nodes : null;
  }

  /**
   * Opens a session for several commands. The first command waits for a connection.
   *
   * @throws IOException if the certificate cannot be read
   */
  public CommandSession open() throws IOException {
    return new CommandSession(access, site, localRoute(), onLaterNodes);
  }

  /**
   * Opens a session for changes of the configuration.
   *
   * @param acceptsMissingAgents whether to accept resource agents that no node has installed
   */
  public ClusterStore openStore(boolean acceptsMissingAgents) throws IOException {
    return new ClusterStore(site, open(), acceptsMissingAgents);
  }

  /**
   * Sends one command, and waits for the response.
   *
   * @throws IOException if no member answers; the message contains the problem of each member
   */
  public ClusterMessage.CommandResponse send(OperatorRequest request) throws IOException {
    try (CommandSession session = open()) {
      return session.send(request);
    }
  }

  /**
   * Completes a request for the status that the caller has already tried on the {@link
   * #localRoute}. The result is that of {@link #send}.
   *
   * @param local the response of this machine's daemon; null if it has not taken the request
   */
  public ClusterMessage.CommandResponse complete(
      OperatorRequest.ShowStatus request, @Nullable EncodedResponse local) throws IOException {
    OperatorRequest.Encoded encoded = request.encode();
    try (CommandSession session = open()) {
      return session.complete(encoded.verb(), encoded.arguments().values(), local);
    }
  }

  /**
   * Sends several commands of one operator. Each goes to the daemon of this machine if that admits
   * the operator, and otherwise over the network. Thread-safe.
   */
  public static final class CommandSession implements ClusterSession {
    private final ClusterAccess access;
    private final SiteConfiguration site;
    private final @Nullable LocalRoute route;
    private final Consumer<NodeList> onLaterNodes;
    private ClusterAccess.@Nullable Channel network;

    private CommandSession(
        ClusterAccess access,
        SiteConfiguration site,
        @Nullable LocalRoute route,
        Consumer<NodeList> onLaterNodes)
        throws IOException {
      this.onLaterNodes = onLaterNodes;
      this.access = access;
      this.site = site;
      this.route = route;
      // The network reports unreadable credentials at once, before a command could be retried.
      this.network = route == null ? access.connect(site) : null;
    }

    /**
     * Sends a command, and waits for the response.
     *
     * @throws IOException if no member answers, or if the connection ends before the response. In
     *     the latter case the command may have been carried out.
     */
    @Override
    public ClusterMessage.CommandResponse send(OperatorRequest request) throws IOException {
      if (request.changesCluster()) {
        InterruptionNotice.changeSent();
      }
      OperatorRequest.Encoded encoded = request.encode();
      return sendRaw(encoded.verb(), encoded.arguments().values());
    }

    /** Sends a verb with its arguments, and returns the response as it arrives. */
    public ClusterMessage.CommandResponse sendRaw(String verb, Map<String, String> arguments)
        throws IOException {
      return complete(verb, arguments, route == null ? null : route.send(verb, arguments));
    }

    private ClusterMessage.CommandResponse complete(
        String verb, Map<String, String> arguments, @Nullable EncodedResponse local)
        throws IOException {
      ClusterMessage.CommandResponse response =
          local == null
              ? network().send(verb, arguments, LocalRoute.responseTimeout(verb))
              : local.decode();
      NodeList nodes = findLaterNodes(site, response);
      if (nodes != null) {
        onLaterNodes.accept(nodes);
      }
      return response;
    }

    @Override
    public Polling.Timer timer() {
      return access.timer();
    }

    private synchronized ClusterAccess.Channel network() throws IOException {
      if (network == null) {
        network = access.connect(site);
      }
      return network;
    }

    /** Closes the connections. Commands without a response fail. */
    @Override
    public synchronized void close() {
      if (network != null) {
        network.close();
      }
    }
  }
}
