package dev.drover.daemon.simulation;

import dev.drover.daemon.membership.HostProbe;
import dev.drover.daemon.network.NetworkInterfaces;
import dev.drover.protocol.ClusterMessage;
import dev.drover.protocol.MessageCodec;
import dev.drover.transport.Backoff;
import dev.drover.transport.Connection.ConnectionListener;
import dev.drover.transport.Frame;
import dev.drover.transport.peer.Address;
import dev.drover.virtual.VirtualTime;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The links between the machines. Each direction of each link can fail on its own. */
public final class SimulatedNetwork {

  private static final int PROBE_ATTEMPTS = 5;

  /** Tells which packets a fault drops. */
  @FunctionalInterface
  public interface Filter {
    boolean drops(String from, String to, int link);
  }

  /** The name of the power switch in filters. Its link has the number -1. */
  static final String POWER_SWITCH = "switch";

  /** How long replication needs to find another link. */
  private static final long LINK_FAILOVER_MILLIS = 2000;

  public final List<Filter> cuts = new ArrayList<>();

  /** The machines whose cable to the clients is pulled. */
  final List<String> withoutCarrier = new ArrayList<>();

  final List<Filter> losses = new ArrayList<>();
  final List<Filter> replicationBlocks = new ArrayList<>();

  /** Whether replication works despite all faults, as if it had connected again first. */
  public boolean isReplicationSpared;

  /** Sees each message that a daemon sends, and returns false to lose it; null to decode none. */
  public @Nullable Predicate<ClusterMessage> messageFilter;

  private record Endpoint(SimulatedMachine machine, int link) {
    boolean answersAt(String host) {
      return machine.isOn() && machine.host(link).equals(host);
    }
  }

  /** Ends the attempts to connect to one address, and their connection. */
  static final class Dialer implements AutoCloseable {
    private boolean isClosed;
    private Runnable disconnect = () -> {};

    @Override
    public void close() {
      isClosed = true;
      disconnect.run();
    }
  }

  private final SimulatedCluster cluster;
  private final VirtualTime time;
  private final int links;
  private final Map<String, Endpoint> endpoints = new HashMap<>();

  /** When the first link between two members was found broken. */
  private final Map<List<String>, Long> failovers = new HashMap<>();

  private int connectionCount;

  SimulatedNetwork(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.time = cluster.time;
    this.links = cluster.setup.links();
  }

  void attach(SimulatedMachine machine) {
    for (int link = 0; link < links; link++) {
      endpoints.put(machine.host(link), new Endpoint(machine, link));
    }
  }

  boolean passes(Frame frame) {
    try {
      return messageFilter == null
          || frame.kind() == Frame.HEARTBEAT
          || messageFilter.test(MessageCodec.decodeMessage(frame.kind(), frame.payload()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean anyDrops(List<Filter> filters, String from, String to, int link) {
    for (Filter filter : filters) {
      if (filter.drops(from, to, link)) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether one packet arrives. */
  boolean delivers(String from, String to, int link) {
    return !anyDrops(cuts, from, to, link)
        && !(anyDrops(losses, from, to, link)
            && time.random("loss", from, to, Integer.toString(link)).chance(0.1));
  }

  private boolean worksBothWays(String one, String other, int link) {
    return !anyDrops(cuts, one, other, link) && !anyDrops(cuts, other, one, link);
  }

  /** Returns whether at least one link between two machines works without losses. */
  boolean isConnected(String one, String other) {
    for (int link = 0; link < links; link++) {
      if (worksBothWays(one, other, link)) {
        return !anyDrops(losses, one, other, link) && !anyDrops(losses, other, one, link);
      }
    }
    return false;
  }

  /** Returns whether at least one link between two machines is not cut. It may lose packets. */
  boolean isLinked(String one, String other) {
    return IntStream.range(0, links).anyMatch(link -> worksBothWays(one, other, link));
  }

  public boolean reachesPowerSwitch(String machine) {
    return worksBothWays(machine, POWER_SWITCH, -1);
  }

  /** Returns the one interface that leads to all addresses of services, and to the power switch. */
  NetworkInterfaces interfacesOf(String machine) {
    return new NetworkInterfaces() {
      @Override
      public CompletableFuture<Optional<Exit>> findInterfaceTo(String host) {
        return CompletableFuture.completedFuture(Optional.of(new Exit("eth0", machine)));
      }

      @Override
      public Carrier carrierOf(String name) {
        return withoutCarrier.contains(machine) ? Carrier.MISSING : Carrier.PRESENT;
      }
    };
  }

  boolean canReplicate(String from, String to) {
    if (isReplicationSpared
        || (cuts.isEmpty() && losses.isEmpty() && replicationBlocks.isEmpty())) {
      failovers.clear();
      return true;
    }
    if (anyDrops(replicationBlocks, from, to, 0)) {
      return false;
    }
    if (worksBothWays(from, to, 0)) {
      return delivers(from, to, 0);
    }
    long brokenSince = failovers.computeIfAbsent(List.of(from, to), first -> time.millis());
    return links > 1
        && worksBothWays(from, to, 1)
        && time.millis() - brokenSince >= LINK_FAILOVER_MILLIS;
  }

  /** Probes a machine in several attempts, as {@code TcpHostProbe} does. */
  CompletableFuture<HostProbe.Result> probe(DaemonProcess from, Address address, Duration timeout) {
    CompletableFuture<HostProbe.Result> done = new CompletableFuture<>();
    attemptProbe(from, address, timeout.dividedBy(PROBE_ATTEMPTS), PROBE_ATTEMPTS, done);
    return done;
  }

  private void attemptProbe(
      DaemonProcess from,
      Address address,
      Duration wait,
      int attemptsLeft,
      CompletableFuture<HostProbe.Result> done) {
    Endpoint target = endpoints.get(address.host());
    if (attemptsLeft == 0) {
      done.complete(HostProbe.Result.NO_ANSWER);
    } else if (target == null
        ? address.equals(Setup.POWER_SWITCH) && reachesPowerSwitch(from.machine.name)
        : target.answersAt(address.host())
            && worksBothWays(from.machine.name, target.machine().name, target.link())) {
      HostProbe.Result result =
          target != null && target.machine().isPortOpen()
              ? HostProbe.Result.ACCEPTED
              : HostProbe.Result.REFUSED;
      from.networkThread.after(
          time.random("probe", from.machine.name, address.host()).between(0, 2),
          () -> done.complete(result));
    } else {
      from.networkThread.after(
          wait, () -> attemptProbe(from, address, wait, attemptsLeft - 1, done));
    }
  }

  /** Connects to an address until the process ends, and again after each end of the connection. */
  void dial(
      DaemonProcess from,
      InetSocketAddress address,
      ConnectionListener listener,
      Backoff backoff,
      Dialer dialer) {
    if (dialer.isClosed) {
      return;
    }
    Endpoint target = endpoints.get(address.getHostString());
    Runnable again =
        () ->
            from.networkThread.after(
                backoff.nextDelay(), () -> dial(from, address, listener, backoff, dialer));
    DaemonProcess server = target == null ? null : target.machine().process();
    String client = from.machine.name;
    if (target == null
        || !target.answersAt(address.getHostString())
        || !delivers(client, target.machine().name, target.link())
        || !delivers(target.machine().name, client, target.link())) {
      from.networkThread.after(Duration.ofSeconds(1), again);
    } else if (server == null
        || server.acceptor == null
        || server.threads.isPaused()
        || server.admission.rejectionReason(from.machine.identity) != null) {
      again.run();
    } else {
      backoff.reset();
      SimulatedConnection near =
          new SimulatedConnection(
              cluster, from, listener, "c" + connectionCount++, address, target.link(), again);
      SimulatedConnection far =
          new SimulatedConnection(
              cluster,
              server,
              server.acceptor,
              "c" + connectionCount++,
              address,
              target.link(),
              () -> {});
      dialer.disconnect = near::close;
      SimulatedConnection.join(near, far);
    }
  }
}
