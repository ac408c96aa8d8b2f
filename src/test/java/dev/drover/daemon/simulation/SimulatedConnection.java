package dev.drover.daemon.simulation;

import dev.drover.transport.Connection;
import dev.drover.transport.Connection.ConnectionListener;
import dev.drover.transport.ConnectionLimits;
import dev.drover.transport.Disconnection;
import dev.drover.transport.Disconnection.DisconnectReason;
import dev.drover.transport.Frame;
import dev.drover.transport.peer.PeerIdentity;
import dev.drover.virtual.RandomStream;
import dev.drover.virtual.VirtualTime;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * One end of a TCP connection. Frames arrive in order. They stall while the link is broken, and are
 * lost only if an end is closed; each end notices that at its own time.
 */
public final class SimulatedConnection implements Connection {
  private static final Frame FIN = new Frame(0xFFFF, new byte[0]);
  private static final Duration FIRST_RETRANSMISSION = Duration.ofMillis(200);
  private static final Duration IDLE_TIMEOUT = ConnectionLimits.defaults().idleTimeout();

  private final SimulatedCluster cluster;
  private final VirtualTime time;
  private final DaemonProcess process;
  private final ConnectionListener listener;
  private final String id;
  private final InetSocketAddress address;
  private final int link;
  private final Runnable onClosed;
  private final Deque<Frame> unsent = new ArrayDeque<>();
  private SimulatedConnection other = this;
  private boolean isOpen = true;
  private boolean hasReceived;

  SimulatedConnection(
      SimulatedCluster cluster,
      DaemonProcess process,
      ConnectionListener listener,
      String id,
      InetSocketAddress address,
      int link,
      Runnable onClosed) {
    this.cluster = cluster;
    this.time = cluster.time;
    this.process = process;
    this.listener = listener;
    this.id = id;
    this.address = address;
    this.link = link;
    this.onClosed = onClosed;
  }

  static void join(SimulatedConnection one, SimulatedConnection other) {
    one.other = other;
    other.other = one;
    one.open();
    other.open();
  }

  private void open() {
    process.connections.add(this);
    process.networkThread.execute(() -> listener.opened(this));
    process.networkThread.after(IDLE_TIMEOUT, this::checkIdle);
  }

  private void checkIdle() {
    if (!hasReceived) {
      end(DisconnectReason.IDLE_TIMEOUT);
    } else if (isOpen) {
      hasReceived = false;
      process.networkThread.after(IDLE_TIMEOUT, this::checkIdle);
    }
  }

  @Override
  public boolean send(Frame frame) {
    if (isOpen && cluster.network.passes(frame)) {
      cluster.faults.sending(other.process.machine.name, link, frame);
      enqueue(
          cluster.setup.has(Setup.Feature.TURNS) ? ReportedVersions.ofLastRelease(frame) : frame);
    }
    return isOpen;
  }

  private void enqueue(Frame frame) {
    unsent.add(frame);
    if (unsent.size() == 1) {
      RandomStream delays =
          time.random("link", process.machine.name, remoteHost(), Integer.toString(frame.kind()));
      time.after(delays.between(0, 1), () -> transmit(FIRST_RETRANSMISSION));
    }
  }

  private void transmit(Duration retransmission) {
    SimulatedMachine target = other.process.machine;
    if (!process.isBootRunning() || retransmission.toSeconds() > 120) {
      return;
    }
    while (!unsent.isEmpty()
        && target.isOn()
        && cluster.network.delivers(process.machine.name, target.name, link)) {
      Frame frame = unsent.remove();
      if (other.isOpen && other.process.threads.isAlive()) {
        other.process.networkThread.executeNow(() -> other.receive(frame));
      } else if (cluster.network.delivers(target.name, process.machine.name, link)) {
        // The other machine resets a connection that it does not know.
        process.networkThread.execute(() -> receive(FIN));
      }
    }
    if (!unsent.isEmpty()) {
      time.after(retransmission, () -> transmit(retransmission.multipliedBy(2)));
    }
  }

  @SuppressWarnings("ReferenceEquality") // a marker
  private void receive(Frame frame) {
    if (frame == FIN) {
      end(DisconnectReason.CLOSED_BY_REMOTE);
    } else if (isOpen) {
      hasReceived = true;
      listener.received(this, frame);
    }
  }

  private void end(DisconnectReason reason) {
    if (isOpen) {
      isOpen = false;
      process.connections.remove(this);
      enqueue(FIN);
      process.networkThread.execute(() -> {
        onClosed.run();
        listener.closed(this, new Disconnection(reason, remoteHost(), peer(), ""));
      });
    }
  }

  @Override
  public void close() {
    end(DisconnectReason.CLOSED_LOCALLY);
  }

  @Override
  public PeerIdentity peer() {
    return other.process.machine.identity;
  }

  @Override
  public Instant certificateTime() {
    return other.process.certificateTime;
  }

  @Override
  public String remoteHost() {
    return other.process.machine.host(link);
  }

  @Override
  public InetSocketAddress listenAddress() {
    return address;
  }

  @Override
  public String id() {
    return id;
  }

  @Override
  public void setReadingEnabled(boolean enabled) {
    throw new UnsupportedOperationException("no simulated node sends that much");
  }
}
