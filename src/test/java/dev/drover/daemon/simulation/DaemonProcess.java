package dev.drover.daemon.simulation;

import dev.drover.analysis.observation.NodeCondition;
import dev.drover.daemon.Daemon;
import dev.drover.daemon.DaemonEnvironment;
import dev.drover.daemon.core.Machine;
import dev.drover.daemon.core.NodeDirectory;
import dev.drover.daemon.idle.Heap;
import dev.drover.daemon.membership.HostProbe;
import dev.drover.daemon.network.NetworkInterfaces;
import dev.drover.executor.Examiner;
import dev.drover.executor.InstalledAgents;
import dev.drover.executor.ProcessWatch.ProcessTable;
import dev.drover.executor.ResourceAgent;
import dev.drover.executor.SerialResourceAgent;
import dev.drover.executor.StartGuards;
import dev.drover.executor.TimeoutAdvisor;
import dev.drover.executor.UnitWatch;
import dev.drover.executor.local.AutostartFinder;
import dev.drover.executor.signer.DatabaseInspector;
import dev.drover.executor.systemd.UnitJournal;
import dev.drover.executor.tools.ToolRequestFolder;
import dev.drover.fencing.KernelWatchdog.DeviceOpener;
import dev.drover.fencing.KernelWatchdog.WatchdogProperties;
import dev.drover.fencing.agent.FenceAgent;
import dev.drover.model.PacemakerState;
import dev.drover.protocol.socket.CommandSocketServer;
import dev.drover.raft.engine.RaftEngine;
import dev.drover.transport.Admission;
import dev.drover.transport.Backoff;
import dev.drover.transport.Connection.ConnectionListener;
import dev.drover.transport.Connector;
import dev.drover.transport.peer.PeerIdentity;
import dev.drover.virtual.VirtualProcess;
import dev.drover.virtual.VirtualThread;
import dev.drover.virtual.VirtualTime;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** One process of a daemon, and the environment in which it runs. */
public final class DaemonProcess implements DaemonEnvironment {
  public static final String EVENT_LOOP = "drover";
  public static final String AGENTS = "agents";

  final SimulatedMachine machine;
  public final VirtualProcess threads;
  public final VirtualThread networkThread;
  public final Set<SimulatedConnection> connections = new LinkedHashSet<>();
  final Instant certificateTime;
  Admission admission = peer -> null;
  boolean isPortOpen;
  long startMillis = Long.MAX_VALUE;
  @Nullable Consumer<PacemakerState> pacemakerListener;
  @Nullable ConnectionListener acceptor;
  public ToolRequestFolder.@Nullable RequestHandler toolHandler;

  public @Nullable NodeDirectory nodeDirectory;

  /** Null while the process starts. */
  public @Nullable Daemon daemon;

  /** Whether the daemon was asked to stop or restart. */
  boolean isEnding;

  private final SimulatedCluster cluster;
  private final int boot;
  private final VirtualThread diskThread;

  DaemonProcess(SimulatedCluster cluster, SimulatedMachine machine) {
    this.cluster = cluster;
    this.machine = machine;
    this.boot = machine.boot;
    this.certificateTime =
        Instant.ofEpochMilli(
            machine.site.nodeList().certifiedSince().getOrDefault(machine.name, 0L));
    this.threads = new VirtualProcess(cluster.time, machine.name);
    this.networkThread = threads.newThread("network");
    this.diskThread = threads.newThread("disk");
  }

  /** Whether the daemon has run for less than 6 s, and the second that it needs to connect. */
  boolean isYoung() {
    return cluster.time.millis() - startMillis < 7_000;
  }

  /** Whether the machine has not lost power since this process started. */
  boolean isBootRunning() {
    return machine.isOn() && machine.boot == boot;
  }

  @Override
  public Machine machine() {
    VirtualTime time = cluster.time;
    return new Machine() {
      @Override
      public InstantSource clock() {
        return () -> cluster.startTime.plusNanos(time.nanos()).plus(machine.clockOffset);
      }

      @Override
      public InstantSource monotonicClock() {
        return () -> Instant.ofEpochSecond(0, threads.monotonicNanos());
      }

      @Override
      public RandomGenerator random() {
        return time.random("daemon", machine.name).split();
      }

      @Override
      public ScheduledExecutorService newThread(String name) {
        return threads.newThread(name);
      }

      @Override
      public String bootId() {
        return machine.name + "-" + boot;
      }

      @Override
      public String kernelBootId() {
        return bootId();
      }

      @Override
      public Duration uptime() {
        return Duration.ofMillis(time.millis() - machine.bootMillis);
      }

      @Override
      public ProcessTable processes() {
        return machine.services.processes;
      }
    };
  }

  @Override
  public Connector connector() {
    return new Connector() {
      @Override
      public AutoCloseable listen(
          InetSocketAddress address, Admission admission, ConnectionListener listener) {
        acceptor = listener;
        DaemonProcess.this.admission = admission;
        return () -> acceptor = null;
      }

      @Override
      public AutoCloseable connect(
          InetSocketAddress address,
          PeerIdentity peer,
          ConnectionListener listener,
          Backoff backoff,
          ScheduledExecutorService scheduler) {
        SimulatedNetwork.Dialer dialer = new SimulatedNetwork.Dialer();
        // Any link may become the oldest one, which carries the messages.
        networkThread.after(
            cluster.time.random("dial", machine.name, address.getHostString()).between(0, 50),
            () -> cluster.network.dial(DaemonProcess.this, address, listener, backoff, dialer));
        return dialer;
      }
    };
  }

  @Override
  public HostProbe hostProbe() {
    return (address, timeout) -> cluster.network.probe(this, address, timeout);
  }

  @Override
  public NetworkInterfaces networkInterfaces() {
    return cluster.network.interfacesOf(machine.name);
  }

  @Override
  public RaftEngine raftEngine() {
    return cluster.raft.engine(machine.name, threads);
  }

  @Override
  public ResourceAgent resourceAgent() {
    VirtualThread results = threads.newThread(AGENTS);
    if (cluster.scripts != null) {
      return new SerialResourceAgent(cluster.scripts.resourceAgent(results));
    }
    return new SerialResourceAgent((call, whenEnded) ->
        machine.services.requests.run(
            this, call, result -> results.execute(() -> whenEnded.accept(result))));
  }

  @Override
  public Examiner examiner() {
    return machine.examinations.examinerOn(threads.newThread("examinations"));
  }

  @Override
  public UnitWatch unitWatch() {
    return (call, whenStarted) -> machine.units.watch(this, call, whenStarted);
  }

  @Override
  public TimeoutAdvisor timeoutAdvisor() {
    return machine.units.timeoutAdvisor;
  }

  @Override
  public DatabaseInspector databaseInspector() {
    return machine.database;
  }

  @Override
  public StartGuards startGuards() {
    return (resources, unguarded, whenEnded) -> machine.units.guard(resources, whenEnded);
  }

  @Override
  public FenceAgent fenceAgent() {
    VirtualThread results = threads.newThread("fence-agents");
    if (cluster.scripts != null) {
      return cluster.scripts.fenceAgent(results);
    }
    return call -> {
      var running = cluster.powerSwitch.run(this, call);
      var delivered = running.thenApplyAsync(result -> result, results);
      // Cancelling the result kills the agent.
      var unused = delivered.whenComplete((result, failure) -> running.cancel(false));
      return delivered;
    };
  }

  @Override
  public void endAgentsOfEarlierDaemon() {
    machine.services.killAgents();
  }

  @Override
  public @Nullable InstalledAgents installedAgents() {
    return cluster.scripts == null ? null : cluster.scripts.installedAgents();
  }

  @Override
  public @Nullable AutostartFinder autostartFinder() {
    return cluster.scripts == null
        ? machine.units.autostartFinder
        : cluster.scripts.autostartFinder();
  }

  @Override
  public UnitJournal unitJournal() {
    return new UnitJournal(machine.units::runJournalctl);
  }

  @Override
  public AutoCloseable serveAgentTools(ToolRequestFolder.RequestHandler handler) {
    toolHandler = handler;
    return () -> toolHandler = null;
  }

  @Override
  public AutoCloseable serveLocalCommands(
      Admission admission, CommandSocketServer.Handler handler) {
    return () -> {};
  }

  @Override
  public WatchdogProperties watchdogProperties(Path device) {
    return new WatchdogProperties(Optional.of(SimulatedWatchdog.TIMEOUT), false);
  }

  @Override
  public AutoCloseable watchPacemaker(Consumer<PacemakerState> listener) {
    pacemakerListener = listener;
    listener.accept(machine.pacemaker);
    return () -> pacemakerListener = null;
  }

  @Override
  public DeviceOpener watchdogOpener() {
    return device -> machine.watchdog.open();
  }

  @Override
  public NodeCondition condition() {
    return new NodeCondition(
        cluster.startTime.plus(Duration.ofDays(300)),
        machine.isDiskFull ? 0 : 1L << 33,
        "/data",
        machine.startsDaemonAtBoot ? null : "drover.service");
  }

  @Override
  public CompletableFuture<Void> probeDisk() {
    machine.diskProbes++;
    CompletableFuture<Void> done = new CompletableFuture<>();
    if (machine.syncTime().isZero()) {
      diskThread.execute(() -> endProbe(done));
    } else {
      diskThread.after(machine.syncTime(), () -> endProbe(done));
    }
    return done;
  }

  private void endProbe(CompletableFuture<Void> done) {
    if (machine.isDiskHung()) {
      diskThread.after(Duration.ofMillis(100), () -> endProbe(done));
    } else if (machine.rejectsWrites()) {
      done.completeExceptionally(
          new IOException(
              machine.isDiskFull ? "No space left on device" : "Read-only file system"));
    } else {
      done.complete(null);
    }
  }

  @Override
  public Path runtimeFolder() {
    return machine.memory.getPath("/run/" + boot);
  }

  @Override
  public boolean monitorsReadiness() {
    return cluster.monitorsReadiness;
  }

  @Override
  public boolean needsWarmUp() {
    return cluster.setup.has(Setup.Feature.WARM_UP);
  }

  @Override
  public Optional<Heap> heap() {
    return Optional.ofNullable(cluster.heaps.get(machine.name));
  }

  @Override
  public void rebootOrPowerOff(String action) {
    cluster.time.after(Duration.ZERO, machine::reset);
  }

  @Override
  public void close() {
    machine.services.killAgents();
  }

  @Override
  public void follow(NodeDirectory nodes) {
    // There is no handshake, as if each session were resumed.
    nodeDirectory = nodes;
  }
}
