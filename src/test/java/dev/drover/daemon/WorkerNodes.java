package dev.drover.daemon;

import dev.drover.daemon.core.DaemonLogger;
import dev.drover.daemon.core.LocalMachine;
import dev.drover.daemon.core.Machine;
import dev.drover.executor.AgentCall;
import dev.drover.executor.AgentResult;
import dev.drover.executor.InstalledAgents;
import dev.drover.executor.ResourceAgent;
import dev.drover.executor.ResourceAgent.RunningCall;
import dev.drover.executor.tools.ToolRequestFolder;
import dev.drover.format.DaemonThreads;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationResult;
import dev.drover.transport.ConnectionFactory;
import dev.drover.transport.ConnectionFactory.NetworkThreads;
import dev.drover.transport.ConnectionLimits;
import dev.drover.transport.Connector;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import dev.drover.transport.tls.TlsCredentials;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Many worker nodes in this process that share their threads. Each has its own certificate and
 * connections; their services are simulated.
 */
final class WorkerNodes implements AutoCloseable {
  private final List<WorkerDaemon> nodes = new ArrayList<>();
  private final DaemonLogger daemonLogger = new DaemonLogger(new PrintWriter(Writer.nullWriter()));

  private final NetworkThreads threads = new NetworkThreads();
  private final Map<String, SharedThread> sharedThreads = new HashMap<>();

  /** The number of calls of resource agents. */
  final AtomicLong callCount = new AtomicLong();

  /** Starts a worker node for each name. */
  WorkerNodes(TestCluster cluster, List<String> names) throws IOException {
    for (String name : names) {
      SiteConfiguration site = cluster.site(name, PeerRole.WORKER);
      nodes.add(new WorkerDaemon(site, environment(site), null, daemonLogger));
    }
  }

  private DaemonEnvironment environment(SiteConfiguration site) throws IOException {
    Machine machine =
        new LocalMachine() {
          @Override
          public ScheduledExecutorService newThread(String name) {
            return sharedThreads.computeIfAbsent(name, first -> new SharedThread());
          }
        };
    Connector connector =
        new ConnectionFactory(
            TlsCredentials.read(site.tls()), ConnectionLimits.defaults(), threads);
    return new SystemEnvironment(site, Duration.ZERO, machine, daemonLogger) {
      @Override
      public Connector connector() {
        return connector;
      }

      @Override
      public ResourceAgent resourceAgent() {
        return new SimulatedServices();
      }

      @Override
      public @Nullable InstalledAgents installedAgents() {
        return null;
      }

      @Override
      public AutoCloseable serveAgentTools(ToolRequestFolder.RequestHandler handler) {
        return () -> {};
      }
    };
  }

  /** A thread that does not end with one of its nodes. */
  private static final class SharedThread extends ScheduledThreadPoolExecutor {
    SharedThread() {
      super(1, DaemonThreads.named("shared"));
      setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    @Override
    public List<Runnable> shutdownNow() {
      return List.of();
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) {
      return true;
    }
  }

  /** Returns the number of nodes that follow a leader of this term or a later one. */
  long countFollowing(long term) {
    return nodes.stream().filter(node -> node.latestLeaderToken().term() >= term).count();
  }

  /** Returns the highest leader term that any node has seen. */
  long highestTerm() {
    return nodes.stream().mapToLong(node -> node.latestLeaderToken().term()).max().orElse(-1);
  }

  /** Simulates the services of one node. */
  private final class SimulatedServices implements ResourceAgent {
    private final Set<String> running = ConcurrentHashMap.newKeySet();

    @Override
    public RunningCall start(AgentCall call, Consumer<AgentResult> whenEnded) {
      callCount.incrementAndGet();
      int code = OcfExitCode.OK;
      switch (call.task().text()) {
        case "start" -> running.add(call.resource());
        case "stop" -> running.remove(call.resource());
        default -> code = running.contains(call.resource()) ? code : OcfExitCode.NOT_RUNNING;
      }
      whenEnded.accept(new AgentResult(OperationResult.exited(code), "", Duration.ZERO));
      return () -> {};
    }
  }

  @Override
  public void close() {
    nodes.forEach(WorkerDaemon::close);
    threads.close();
    sharedThreads.values().forEach(SharedThread::shutdown);
  }
}
