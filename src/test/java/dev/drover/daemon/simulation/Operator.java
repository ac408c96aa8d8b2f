package dev.drover.daemon.simulation;

import dev.drover.executor.tools.ToolRequestFolder;
import dev.drover.model.ResourceKind;
import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.status.ClusterState;
import dev.drover.protocol.ClusterMessage.CommandRequest;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.LocationRequest;
import dev.drover.protocol.MessageCodec;
import dev.drover.protocol.OperatorRequest.BeginSwitchover;
import dev.drover.protocol.OperatorRequest.ChangeLocation;
import dev.drover.protocol.OperatorRequest.Encoded;
import dev.drover.scheduler.conditions.ConditionContext;
import dev.drover.scheduler.conditions.SettingResolver;
import dev.drover.transport.Connection;
import dev.drover.transport.Connection.ConnectionListener;
import dev.drover.transport.Disconnection;
import dev.drover.transport.Disconnection.DisconnectReason;
import dev.drover.transport.Frame;
import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** Sends commands to members, and reports the acknowledged changes to {@link ChangeCheck}. */
public final class Operator {
  private final SimulatedCluster cluster;

  private int markCount;
  private int unansweredCount;

  Operator(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  private String nextMark() {
    return "op" + ++markCount + "x";
  }

  /** Sends a command from the machine of a member. There is no response if its daemon ends. */
  public void send(
      String member,
      String command,
      Map<String, String> arguments,
      Consumer<CommandResponse> respond) {
    send(member, nextMark(), command, arguments, respond);
  }

  /** The same for an operator with a name. */
  public void send(
      String member,
      String mark,
      String command,
      Map<String, String> arguments,
      Consumer<CommandResponse> respond) {
    DaemonProcess process = cluster.machine(member).process();
    ConnectionListener acceptor = process == null ? null : process.acceptor;
    if (acceptor != null) {
      if (command.equals("fence-confirm") && arguments.containsKey("lose")) {
        cluster.changes.lossAccepted();
      }
      Runnable onRefusal =
          command.equals("fence-node")
              ? cluster.fencingCheck.requested(arguments.get("node"))
              : () -> {};
      Consumer<CommandResponse> observed =
          respond.andThen(response -> {
            if (response.exitCode() == CommandResponse.REJECTED) {
              onRefusal.run();
            }
          });
      CommandRequest request = new CommandRequest(1, mark, command, new TreeMap<>(arguments));
      PeerIdentity peer = new PeerIdentity(process.machine.site.cluster(), PeerRole.OPERATOR, mark);
      deliver(process, new Sender(mark, peer, Instant.EPOCH), request, observed);
    }
  }

  /** Sends a command to a running member, and closes the connection after some time. */
  public void sendAndLeave(String member, Encoded command, Duration patience) {
    DaemonProcess process = Objects.requireNonNull(cluster.machine(member).process());
    String mark = nextMark();
    PeerIdentity peer = new PeerIdentity(process.machine.site.cluster(), PeerRole.OPERATOR, mark);
    OperatorConnection connection =
        new OperatorConnection(
            process, process.acceptor, new Sender(mark, peer, Instant.EPOCH), response -> {});
    CommandRequest request =
        new CommandRequest(1, mark, command.verb(), command.arguments().values());
    process.networkThread.execute(() -> connection.open(request));
    process.networkThread.after(patience, connection::leave);
  }

  /** The id of an operator's connection, and what the operator's certificate says. */
  record Sender(String connectionId, PeerIdentity peer, Instant certificateTime) {}

  /** Encodes a request for a daemon that accepts connections, and decodes its response. */
  static void deliver(
      DaemonProcess process,
      Sender sender,
      CommandRequest request,
      Consumer<CommandResponse> respond) {
    OperatorConnection connection =
        new OperatorConnection(process, process.acceptor, sender, respond);
    process.networkThread.execute(() -> connection.open(request));
  }

  /** Sends a command to a member, and writes the response to the trace. */
  void sendAndTrace(String member, String command, Map<String, String> arguments) {
    send(
        member,
        command,
        arguments,
        response ->
            cluster.log(
                member,
                "%s exits with %d:\n%s".formatted(command, response.exitCode(), response.text())));
  }

  /** Sends a change to a member: the given one, or else any that runs. */
  public void change(
      String preferred, String command, Map<String, String> arguments, Runnable onAcknowledged) {
    change(preferred, nextMark(), command, arguments, onAcknowledged);
  }

  /** Applies a cluster file in the same way. */
  void apply(String preferred, ClusterFile file, Runnable onAcknowledged) {
    String mark = nextMark();
    cluster.changes.fileSent(mark, file);
    // The simulated agents do not declare the parameters of a given file.
    boolean isForced = cluster.setup.file() != null;
    Map<String, String> arguments =
        new TreeMap<>(Map.of("name", "cluster.yaml", "text", file.text()));
    if (isForced) {
      arguments.put("force", "");
    }
    change(preferred, mark, "config-apply", arguments, onAcknowledged);
  }

  private void change(
      String preferred,
      String mark,
      String command,
      Map<String, String> arguments,
      Runnable onAcknowledged) {
    List<String> members =
        cluster.nodes.memberNames().stream()
            .filter(name -> cluster.machine(name).isRunning())
            .toList();
    if (!members.isEmpty()) {
      String member =
          members.contains(preferred)
              ? preferred
              : members.get(cluster.time.random("operator").nextInt(members.size()));
      send(
          member,
          mark,
          command,
          arguments,
          response -> responded(mark, command, response.exitCode(), onAcknowledged));
    }
  }

  private void responded(String mark, String command, int exitCode, Runnable onAcknowledged) {
    cluster.log(mark, command + " exits with " + exitCode);
    if (exitCode == CommandResponse.OK) {
      cluster.changes.acknowledged(mark, command);
      onAcknowledged.run();
    }
  }

  /** Repeats a change until it is acknowledged. */
  void insist(String command, Map<String, String> arguments) {
    insist(onAcknowledged -> change("", command, arguments, onAcknowledged));
  }

  /** Applies a cluster file until that is acknowledged. */
  void insistOn(ClusterFile file) {
    insist(onAcknowledged -> apply("", file, onAcknowledged));
  }

  private void insist(Consumer<Runnable> attempt) {
    AtomicBoolean isDone = new AtomicBoolean();
    unansweredCount++;
    attempt.accept(() -> {
      unansweredCount -= isDone.getAndSet(true) ? 0 : 1;
      cluster.progress.disturbed();
    });
    cluster.time.after(
        Duration.ofSeconds(6),
        () -> {
          if (!isDone.getAndSet(true)) {
            unansweredCount--;
            insist(attempt);
          }
        });
  }

  /** Whether a change is being repeated, and has not been acknowledged yet. */
  public boolean isInsisting() {
    return unansweredCount > 0;
  }

  /** Moves a resource, or the promoted role of a clone, and returns what clears the move. */
  Runnable moveForNow(String resource, String node) {
    Role role =
        cluster.setup.file().configuration().findResource(resource).orElseThrow().kind()
                == ResourceKind.CLONE
            ? Role.PROMOTED
            : null;
    Encoded move =
        new ChangeLocation(new LocationRequest(resource, node, Score.INFINITY, role, null), false)
            .encode();
    Encoded clear = new ChangeLocation(LocationRequest.toClear(resource), false).encode();
    change(node, move.verb(), move.arguments().values(), () -> {});
    return () -> insist(clear.verb(), clear.arguments().values());
  }

  void switchOver(String resource, String node) {
    Encoded request =
        new BeginSwitchover(resource, node, Duration.ofMinutes(2), false, false).encode();
    if (cluster.machine(node).isRunning()) {
      send(node, request.verb(), request.arguments().values(), response -> {});
    }
  }

  public static Map<String, String> nodeAttribute(String node, String name, String value) {
    return Map.of("kind", "NODE_ATTRIBUTE", "subject", node, "name", name, "value", value);
  }

  void setPermanentAttribute(String member) {
    String name = "note" + markCount;
    int removals = cluster.nodes.countRemovals("n1");
    change(
        member,
        "amend",
        nodeAttribute("n1", name, "yes"),
        () -> cluster.changes.attributeSet(name, removals));
  }

  /** Does what {@code crm_attribute -N TARGET -l reboot} does on a node. */
  void setTransientAttribute(String node, String target) {
    DaemonProcess process = cluster.machine(node).process();
    ToolRequestFolder.RequestHandler tools = process == null ? null : process.toolHandler;
    if (tools != null) {
      String mark = nextMark();
      Map<String, String> request =
          Map.of("do", "set", "scope", "transient", "node", target, "name", mark, "value", "yes");
      // Without a leader, a member confirms changes of its own attributes: see docs/guarantees.md.
      boolean mayBeDeferred =
          node.equals(target)
              && cluster.machine(node).site.role() == PeerRole.MEMBER
              && (!cluster.nodes.voterNames().equals(List.of(node))
                  || cluster.machine(node).rejectsWrites()
                  || cluster.machine(node).isDiskHung());
      process.networkThread.execute(() ->
          tools.handleRequest(
              request,
              response -> {
                if (!mayBeDeferred) {
                  responded(mark, "crm_attribute", response.exitCode(), () -> {});
                }
              }));
    }
  }

  static boolean isInStandby(ClusterState state, String node) {
    return "true".equals(attributes(state, node).get("standby"));
  }

  static boolean isInMaintenance(ClusterState state, String node) {
    return "true".equals(attributes(state, node).get("maintenance"));
  }

  static Map<String, String> attributes(ClusterState state, String node) {
    return state.configuration().nodes().stream()
        .filter(each -> each.name().equals(node))
        .map(each ->
            SettingResolver.resolve(each.attributes(), ConditionContext.atTime(Instant.EPOCH)))
        .findFirst()
        .orElse(Map.of());
  }

  /** The connection of one command, as the daemon sees it. */
  private record OperatorConnection(
      DaemonProcess process,
      ConnectionListener daemon,
      Sender sender,
      Consumer<CommandResponse> respond)
      implements Connection {
    void open(CommandRequest request) {
      daemon.opened(this);
      daemon.received(this, new Frame(MessageCodec.kindOf(request), MessageCodec.encode(request)));
    }

    void leave() {
      daemon.closed(
          this, new Disconnection(DisconnectReason.CLOSED_BY_REMOTE, remoteHost(), peer(), ""));
    }

    @Override
    public boolean send(Frame frame) {
      if (frame.kind() != Frame.HEARTBEAT) {
        process.networkThread.execute(() -> {
          leave();
          try {
            respond.accept(
                (CommandResponse) MessageCodec.decodeMessage(frame.kind(), frame.payload()));
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
      }
      return true;
    }

    @Override
    public PeerIdentity peer() {
      return sender.peer();
    }

    @Override
    public String id() {
      return sender.connectionId();
    }

    @Override
    public Instant certificateTime() {
      return sender.certificateTime();
    }

    @Override
    public String remoteHost() {
      return "127.0.0.1";
    }

    @Override
    public InetSocketAddress listenAddress() {
      return InetSocketAddress.createUnresolved(remoteHost(), SiteConfiguration.DEFAULT_PORT);
    }

    @Override
    public void setReadingEnabled(boolean enabled) {
      /* There is only one request. */
    }

    @Override
    public void close() {
      /* The operator closes it after the response. */
    }
  }
}
