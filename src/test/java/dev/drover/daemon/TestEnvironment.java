package dev.drover.daemon;

import dev.drover.cli.common.SchedulerLoader;
import dev.drover.controller.TransitionPlanner;
import dev.drover.daemon.core.DaemonLogger;
import dev.drover.daemon.core.LocalMachine;
import dev.drover.daemon.core.Machine;
import dev.drover.daemon.rules.PlannerLoader;
import dev.drover.executor.AgentCall;
import dev.drover.executor.AgentResult;
import dev.drover.executor.Examiner;
import dev.drover.executor.InstalledAgents;
import dev.drover.executor.ProcessWatch.ProcessTable;
import dev.drover.executor.ResourceAgent;
import dev.drover.executor.StartGuards;
import dev.drover.executor.TimeoutAdvisor;
import dev.drover.executor.UnitWatch;
import dev.drover.executor.local.AutostartFinder;
import dev.drover.executor.systemd.FakeSystemctl;
import dev.drover.loading.DefaultScheduler;
import dev.drover.model.PacemakerState;
import dev.drover.model.plan.ExaminationResult;
import dev.drover.raft.log.LogFolder;
import dev.drover.raft.log.LogFolder.PeerContactSinceBoot;
import dev.drover.rules.source.RuleFolder;
import dev.drover.scheduler.Scheduler;
import dev.drover.transport.peer.SiteConfiguration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The environment of a {@link TestCluster} member: another systemd, and perhaps simulated agents.
 */
public final class TestEnvironment extends SystemEnvironment {
  /** In the URL of a check, stands for the name of the node that runs it. */
  static final String OWN_NODE = "OWN-NODE";

  private static final Path RULES = Path.of("rules");

  /** Loaded by the path that commands use, so that the commands of all tests share its engine. */
  private static final Scheduler SCHEDULER = DefaultScheduler.create();

  /**
   * The compilations of other rules by the hash of their texts. All members share them, because
   * each takes many seconds of processor time, and a command waits for those of all members.
   */
  private static final Map<String, FutureTask<Scheduler>> COMPILATIONS = new ConcurrentHashMap<>();

  private final SiteConfiguration site;
  private final @Nullable SimulatedAgents simulatedAgents;

  /** Off unless a test needs it, because it takes many decisions. */
  boolean monitorsReadiness;

  /**
   * Creates an environment.
   *
   * @param simulatedAgents replace the resource agents; null for real ones
   */
  TestEnvironment(
      SiteConfiguration site, @Nullable SimulatedAgents simulatedAgents, DaemonLogger logger)
      throws IOException {
    super(site, Duration.ZERO, machineOf(site), logger);
    this.site = site;
    this.simulatedAgents = simulatedAgents;
  }

  @Override
  public boolean monitorsReadiness() {
    return monitorsReadiness;
  }

  /** All tests share one JVM, whose code is warm. */
  @Override
  public boolean needsWarmUp() {
    return false;
  }

  @Override
  public Path runtimeFolder() {
    return site.dataFolder().resolveSibling("run");
  }

  /** Starts a member in this environment. */
  MemberDaemon startMember(DaemonLogger logger) throws IOException {
    return new MemberDaemon(
        site, this, new PlannerLoader(RULES, TestEnvironment::transitionPlanner, logger), logger);
  }

  /**
   * Returns a machine whose boot id is in a file: all nodes share this one, which is not rebooted.
   */
  private static Machine machineOf(SiteConfiguration site) throws IOException {
    String bootId = boot(site.dataFolder());
    return new LocalMachine() {
      @Override
      public ProcessTable processes() {
        return new RecordingProcessTable(super.processes());
      }

      @Override
      public String bootId() {
        return bootId;
      }
    };
  }

  @Override
  public ResourceAgent resourceAgent() {
    return simulatedAgents == null ? this::startWithNodeName : simulatedAgents.agentOf(site.node());
  }

  /** All nodes share one loopback address, so a server tells their checks apart by the path. */
  private ResourceAgent.RunningCall startWithNodeName(
      AgentCall call, Consumer<AgentResult> whenEnded) {
    Map<String, String> parameters = new LinkedHashMap<>(call.parameters());
    parameters.computeIfPresent("http", (key, url) -> url.replace(OWN_NODE, site.node()));
    AgentCall own =
        new AgentCall(
            call.agent(),
            call.resource(),
            call.task(),
            call.interval(),
            call.timeout(),
            parameters,
            call.metaAttributes(),
            call.startDelay());
    return super.resourceAgent().start(own, whenEnded);
  }

  @Override
  public @Nullable InstalledAgents installedAgents() {
    return simulatedAgents == null ? super.installedAgents() : null;
  }

  @Override
  public Examiner examiner() {
    return simulatedAgents == null
        ? super.examiner()
        : (examination, isRequested) -> CompletableFuture.completedFuture(ExaminationResult.PASSED);
  }

  @Override
  public UnitWatch unitWatch() {
    return UnitWatch.NONE;
  }

  /** Leaves the units of the machine that runs the tests alone. */
  @Override
  public TimeoutAdvisor timeoutAdvisor() {
    return TimeoutAdvisor.ASSUMING;
  }

  @Override
  public StartGuards startGuards() {
    return (resources, unguarded, whenEnded) -> whenEnded.accept(Optional.empty());
  }

  /** Ignores a Pacemaker on the machine that runs the tests. */
  @Override
  public AutoCloseable watchPacemaker(Consumer<PacemakerState> listener) {
    listener.accept(PacemakerState.STOPPED);
    return () -> {};
  }

  @Override
  public AutostartFinder autostartFinder() {
    return new AutostartFinder(
        new FakeSystemctl(enabledUnitFile(site)), site.resourceAgents().initScriptFolder());
  }

  /** Returns the file that lists the units which a node starts at boot. */
  public static Path enabledUnitFile(SiteConfiguration site) {
    return site.dataFolder().resolveSibling("enabled-" + site.node());
  }

  private static TransitionPlanner transitionPlanner(Path rules) {
    Scheduler scheduler = rules.equals(RULES) ? SCHEDULER : compileOnce(rules);
    return scheduler::decideWithAgentCalls;
  }

  private static Scheduler compileOnce(Path rules) {
    FutureTask<Scheduler> compilation =
        COMPILATIONS.computeIfAbsent(
            RuleFolder.read(rules).hash(""),
            hash -> new FutureTask<>(() -> SchedulerLoader.create(rules)));
    compilation.run(); // does nothing if another member has started it
    try {
      return compilation.get();
    } catch (ExecutionException invalid) {
      throw new IllegalArgumentException(
          Objects.requireNonNull(invalid.getCause()).getMessage(), invalid);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  static String boot(Path data) throws IOException {
    return Files.exists(machineBootFile(data)) ? Files.readString(machineBootFile(data)) : "first";
  }

  /** Reads what a member has stored about the other one of two members. */
  public static PeerContactSinceBoot contact(SiteConfiguration site) throws IOException {
    return new LogFolder(site.dataFolder().resolve("log")).readContact(boot(site.dataFolder()));
  }

  /** Changes the boot id of a node's machine, as if it was rebooted. */
  static void changeMachineBoot(Path data) throws IOException {
    Files.writeString(machineBootFile(data), UUID.randomUUID().toString());
  }

  private static Path machineBootFile(Path data) {
    return data.resolveSibling("boot-" + data.getFileName());
  }
}
