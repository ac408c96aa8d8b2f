package dev.drover.daemon;

import dev.drover.analysis.observation.NodeCondition;
import dev.drover.daemon.core.Machine;
import dev.drover.daemon.core.NodeDirectory;
import dev.drover.daemon.idle.Heap;
import dev.drover.daemon.membership.HostProbe;
import dev.drover.daemon.network.NetworkInterfaces;
import dev.drover.executor.Examiner;
import dev.drover.executor.InstalledAgents;
import dev.drover.executor.ResourceAgent;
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
import dev.drover.transport.Connector;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Port: all that a daemon uses outside its own logic, apart from its data directory. Tests replace
 * it by a simulated machine.
 */
public interface DaemonEnvironment extends AutoCloseable {
  Machine machine();

  Connector connector();

  /** Rejects the connections of removed nodes from now on, and makes room for added ones. */
  void follow(NodeDirectory nodes);

  HostProbe hostProbe();

  NetworkInterfaces networkInterfaces();

  RaftEngine raftEngine();

  /** Returns the agent that runs all resources except fencing devices. */
  ResourceAgent resourceAgent();

  Examiner examiner();

  UnitWatch unitWatch();

  StartGuards startGuards();

  TimeoutAdvisor timeoutAdvisor();

  DatabaseInspector databaseInspector();

  FenceAgent fenceAgent();

  /** Ends the agents that a killed daemon has left behind, and waits for that. */
  void endAgentsOfEarlierDaemon();

  /** Returns the agents that are installed on this machine; null if they are unknown. */
  @Nullable InstalledAgents installedAgents();

  /** Returns a finder for services that this machine starts at boot; null if it starts none. */
  @Nullable AutostartFinder autostartFinder();

  UnitJournal unitJournal();

  /** Passes the requests of the agents' tools to a handler, until the result is closed. */
  AutoCloseable serveAgentTools(ToolRequestFolder.RequestHandler handler);

  /** Passes the commands of operators on this machine to a handler, until the result is closed. */
  AutoCloseable serveLocalCommands(Admission admission, CommandSocketServer.Handler handler);

  /**
   * Passes the state of Pacemaker on this machine to a listener: at once, and after each change
   * until the result is closed.
   */
  AutoCloseable watchPacemaker(Consumer<PacemakerState> listener);

  WatchdogProperties watchdogProperties(Path device);

  DeviceOpener watchdogOpener();

  /** Measures the certificate and the disk of this node. Called on any thread. */
  NodeCondition condition();

  /** Writes to the data directory on another thread, and completes when that is synced. */
  CompletableFuture<Void> probeDisk();

  /** Returns a directory that needs no disk, and keeps its files until the machine boots. */
  Path runtimeFolder();

  /** Returns whether members rehearse failovers. Only tests save that time. */
  boolean needsWarmUp();

  /** Returns the heap if the daemon controls its size. */
  Optional<Heap> heap();

  /**
   * Returns whether the leader keeps simulating faults and requesting examinations. Only tests save
   * that time.
   */
  boolean monitorsReadiness();

  /** Does {@code reboot} or {@code off} to this machine. */
  void rebootOrPowerOff(String action);

  /** Cancels all agents, and ends all threads. */
  @Override
  void close();
}
