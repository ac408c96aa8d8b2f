package dev.drover.daemon.simulation;

import dev.drover.controller.protocol.ClusterMessage.CommandRequest;
import dev.drover.controller.protocol.ClusterMessage.CommandResponse;
import dev.drover.controller.protocol.MessageCodec;
import dev.drover.daemon.leader.ActiveLeader;
import dev.drover.executor.tools.ToolRequestFolder;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.FailCount;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.ResourceHistory;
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
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Sends commands to members, and checks that each acknowledged change was committed and stays. */
final class Operator {
  private final SimulatedCluster cluster;

  /** The marks in committed entries. Each command has its own, as the name of its operator. */
  private final Set<String> committedMarks = new HashSet<>();

  /** The acknowledged attributes of n1, and how often it had been removed when each was sent. */
  private final Map<String, Integer> permanentAttributes = new TreeMap<>();

  private int markCount;

  private static final Pattern MARK = Pattern.compile("op\\d+x");

  Operator(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  void committed(byte[] entry) {
    String text = new String(entry, StandardCharsets.ISO_8859_1);
    for (int start = text.indexOf("op"); start >= 0; start = text.indexOf("op", start + 1)) {
      if (Character.isDigit(text.charAt(start + 2))) {
        Matcher mark = MARK.matcher(text).region(start, text.length());
        if (mark.lookingAt()) {
          committedMarks.add(mark.group());
        }
      }
    }
  }

  private String nextMark() {
    return "op" + ++markCount + "x";
  }

  /** Sends a command from the machine of a member. There is no response if its daemon ends. */
  void send(
      String member,
      String command,
      Map<String, String> arguments,
      Consumer<CommandResponse> respond) {
    send(member, nextMark(), command, arguments, respond);
  }

  /** The same for an operator with a name. */
  void send(
      String member,
      String mark,
      String command,
      Map<String, String> arguments,
      Consumer<CommandResponse> respond) {
    DaemonProcess process = cluster.machine(member).process();
    ConnectionListener acceptor = process == null ? null : process.acceptor;
    if (acceptor != null) {
      CommandRequest request = new CommandRequest(1, mark, command, new TreeMap<>(arguments));
      process.networkThread.execute(
          () -> new OperatorConnection(process, acceptor, mark, respond).open(request));
    }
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
  void change(
      String preferred, String command, Map<String, String> arguments, Runnable onAcknowledged) {
    String mark = nextMark();
    List<String> members =
        cluster.nodes.memberNames().stream()
            .filter(name -> cluster.machine(name).isRunning())
            .toList();
    if (!members.isEmpty()) {
      String member =
          members.contains(preferred)
              ? preferred
              : members.get(cluster.time.random().nextInt(members.size()));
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
      if (!committedMarks.contains(mark)) {
        throw new Violation(
            Violation.Guarantee.CHANGE_KEPT,
            cluster.time,
            command + " of " + mark + " is acknowledged, but not committed");
      }
      onAcknowledged.run();
    }
  }

  /** Repeats a change until it is acknowledged. */
  void insist(String command, Map<String, String> arguments) {
    AtomicBoolean isDone = new AtomicBoolean();
    change(
        "",
        command,
        arguments,
        () -> {
          isDone.set(true);
          cluster.progress.disturbed();
        });
    cluster.time.after(
        Duration.ofSeconds(6),
        () -> {
          if (!isDone.get()) {
            insist(command, arguments);
          }
        });
  }

  static Map<String, String> nodeAttribute(String node, String name, String value) {
    return Map.of("kind", "NODE_ATTRIBUTE", "subject", node, "name", name, "value", value);
  }

  void setPermanentAttribute(String member) {
    String name = "note" + markCount;
    int removals = cluster.nodes.countRemovals("n1");
    change(
        member,
        "amend",
        nodeAttribute("n1", name, "yes"),
        () -> permanentAttributes.put(name, removals));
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
              && !cluster.nodes.voterNames().equals(List.of(node));
      process.networkThread.execute(
          () ->
              tools.handleRequest(
                  request,
                  response -> {
                    if (!mayBeDeferred) {
                      responded(mark, "crm_attribute", response.exitCode(), () -> {});
                    }
                  }));
    }
  }

  /**
   * Cleans up the services that have a final failure on a node, which keeps them from there.
   *
   * @return false if no member leads
   */
  boolean cleanUpFailures() {
    Optional<ClusterState> state = cluster.activeLeader().map(ActiveLeader::state);
    state.ifPresent(
        known ->
            Stream.of(cluster.setup.services(), List.of(Setup.VM), cluster.setup.connections())
                .flatMap(List::stream)
                .filter(cluster.failedServices::contains)
                .filter(
                    service ->
                        known.status().nodes().stream()
                            .anyMatch(node -> hasFinalFailure(node, service)))
                .forEach(
                    service ->
                        change(
                            cluster.lastLeader(),
                            "cleanup",
                            Map.of("resource", service),
                            () -> {})));
    return state.isPresent();
  }

  private static boolean hasFinalFailure(NodeState node, String service) {
    FailCount failures =
        FailCount.read(node.attributes(), ResourceHistory::withoutInstanceNumber).get(service);
    return failures != null && failures.count().isInfinity();
  }

  void checkChangesKept(ClusterState state) {
    // The attributes of a node are removed with it.
    permanentAttributes.values().removeIf(removals -> removals < cluster.nodes.countRemovals("n1"));
    for (String name : permanentAttributes.keySet()) {
      if (!attributes(state, "n1").containsKey(name)) {
        throw new Violation(
            Violation.Guarantee.CHANGE_KEPT,
            cluster.time,
            "the acknowledged attribute " + name + " is lost");
      }
    }
  }

  static boolean isInStandby(ClusterState state, String node) {
    return "true".equals(attributes(state, node).get("standby"));
  }

  static boolean isInMaintenance(ClusterState state, String node) {
    return "true".equals(attributes(state, node).get("maintenance"));
  }

  private static Map<String, String> attributes(ClusterState state, String node) {
    return state.configuration().nodes().stream()
        .filter(each -> each.name().equals(node))
        .map(
            each ->
                SettingResolver.resolve(each.attributes(), ConditionContext.atTime(Instant.EPOCH)))
        .findFirst()
        .orElse(Map.of());
  }

  /** The connection of one command, as the daemon sees it. */
  private record OperatorConnection(
      DaemonProcess process,
      ConnectionListener daemon,
      String id,
      Consumer<CommandResponse> respond)
      implements Connection {
    void open(CommandRequest request) {
      daemon.opened(this);
      daemon.received(this, new Frame(MessageCodec.kindOf(request), MessageCodec.encode(request)));
    }

    @Override
    public boolean send(Frame frame) {
      if (frame.kind() != Frame.HEARTBEAT) {
        process.networkThread.execute(
            () -> {
              daemon.closed(
                  this,
                  new Disconnection(DisconnectReason.CLOSED_BY_REMOTE, remoteHost(), peer(), ""));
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
      return new PeerIdentity("ring", PeerRole.OPERATOR, id);
    }

    @Override
    public Instant certificateTime() {
      return Instant.EPOCH;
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
