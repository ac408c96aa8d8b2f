package dev.drover.daemon.alerts;

import dev.drover.daemon.core.DaemonLogger;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.StartTimeCheck;
import dev.drover.executor.SecretFiles;
import dev.drover.executor.process.LocalProgramRunner;
import dev.drover.executor.process.LocalProgramRunner.ProcessLimits;
import dev.drover.executor.process.ProgramRunner;
import dev.drover.executor.process.ProgramRunner.Program;
import dev.drover.executor.process.ProgramRunner.ProgramResult;
import dev.drover.executor.process.ProgramRunner.ProgramResult.EndKind;
import dev.drover.format.DaemonThreads;
import dev.drover.model.DurationParser;
import dev.drover.model.config.AlertConfig;
import dev.drover.model.config.AlertConfig.EventKind;
import dev.drover.model.config.AlertConfig.Recipient;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.model.fact.ValueParser;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.FailureTimes;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.Task;
import dev.drover.protocol.OperationReport;
import dev.drover.scheduler.conditions.ConditionContext;
import dev.drover.scheduler.conditions.SettingResolver;
import dev.drover.state.ClusterStateSnapshot.FencingRecord;
import dev.drover.state.LogEntry;
import dev.drover.state.PlannedOperation;
import dev.drover.state.StatusPatch.NodePatch;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Calls alert agents. Each member calls them for nodes and fencings, the node of a resource for its
 * operations, and the leader for attributes and for operations on worker nodes. On the event loop
 * only.
 */
public final class AlertSender implements AutoCloseable {
  /** The version of Pacemaker that these events are like. */
  private static final String PACEMAKER_VERSION = "2.1.5";

  private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);
  private static final String DEFAULT_TIMESTAMP = "%H:%M:%S.%06N";
  private static final ProcessLimits LIMITS =
      new ProcessLimits(8, 200, 4096, Duration.ofSeconds(2));

  /** The prefixes of attributes in which Drover keeps its own state. Agents set all others. */
  private static final List<String> INTERNAL_ATTRIBUTES =
      List.of(FailureTimes.PREFIX, "#vote-needed", "#node-unfenced", "#digests-");

  private final Supplier<Configuration> configuration;
  private final ProgramRunner programs;

  /** Reads and writes the files that a call needs, because a disk may hang. */
  private final Executor preparation;

  private final Runnable stopPrograms;
  private final InstantSource clock;
  private final DaemonLogger logger;
  private final StartTimeCheck startTimeCheck;
  private long eventCount;

  /**
   * Creates a sender that starts programs on this machine.
   *
   * @param state this member's copy of the cluster state; is called on any thread
   */
  public static AlertSender create(NodeContext context, Supplier<ClusterState> state) {
    SiteConfiguration site = context.site();
    UnprivilegedUser user = UnprivilegedUser.choose();
    return create(
        () -> site.role() == PeerRole.WITNESS ? Configuration.EMPTY : state.get().configuration(),
        user,
        AlertTools.chooseFolder(site.dataFolder(), user),
        new AlertQueryHandler(site.cluster(), site.node(), state, context.clock()),
        new StartTimeCheck(context.clock(), context.monotonicClock()),
        context.logger());
  }

  static AlertSender create(
      Supplier<Configuration> configuration,
      UnprivilegedUser user,
      Path toolFolder,
      AlertQueryHandler queries,
      StartTimeCheck startTimeCheck,
      DaemonLogger logger) {
    LocalProgramRunner programs = new LocalProgramRunner(LIMITS);
    AlertTools tools = new AlertTools(toolFolder, user, queries, logger);
    ExecutorService preparation =
        new ThreadPoolExecutor(
            0,
            1,
            1,
            TimeUnit.MINUTES,
            new ArrayBlockingQueue<>(LIMITS.maxWaiting()),
            DaemonThreads.named("alerts"));
    return new AlertSender(
        configuration,
        (program, whenEnded) -> programs.start(user.adapt(tools.addTo(program)), whenEnded),
        preparation,
        () -> {
          preparation.shutdownNow();
          programs.cancelAll();
          tools.close();
        },
        queries.clock(),
        startTimeCheck,
        logger);
  }

  AlertSender(
      Supplier<Configuration> configuration,
      ProgramRunner programs,
      Executor preparation,
      Runnable stopPrograms,
      InstantSource clock,
      StartTimeCheck startTimeCheck,
      DaemonLogger logger) {
    this.configuration = configuration;
    this.programs = programs;
    this.preparation = preparation;
    this.stopPrograms = stopPrograms;
    this.clock = clock;
    this.logger = logger;
    this.startTimeCheck = startTimeCheck;
  }

  /** Handles that another node has joined the cluster or left it. */
  public void nodeChanged(String node, boolean isMember) {
    send(AlertEvent.node(node, idOf(node), isMember));
  }

  private String idOf(String node) {
    return configuration.get().findNode(node).map(NodeConfig::id).orElse(node);
  }

  /** Handles that an operation has completed on this node, or that a monitor has a new result. */
  public void operationEnded(
      PlannedOperation operation, OperationResult result, Duration duration) {
    boolean isProbe =
        operation.entry().task() == Task.MONITOR && operation.entry().intervalMs() == 0;
    if (!isProbe || !operation.isExpectedResult(result)) {
      send(AlertEvent.operation(operation, result, duration));
    }
  }

  /** Handles the result of a worker node, which calls no agents itself. */
  public void workerNodeReported(OperationReport report) {
    operationEnded(report.assignment().operation(), report.result(), Duration.ZERO);
  }

  /**
   * Handles an entry of the replicated log. A daemon that starts applies old entries again, for
   * which agents were called before.
   *
   * @param before the state before the entry
   * @param isLeader whether this member leads
   */
  public void entryApplied(LogEntry entry, ClusterState before, boolean isLeader) {
    if (!(entry instanceof LogEntry.StatusChange change)
        || !startTimeCheck.isSinceStart(change.time())) {
      return;
    }
    change.fencingRecords().forEach(this::fencingEnded);
    if (isLeader) {
      change.patch().nodes().stream()
          .map(NodePatch::node)
          .forEach(node -> sendAttributes(node, attributesOf(node.name(), before)));
    }
  }

  public void fencingEnded(FencingRecord record) {
    send(AlertEvent.fencing(record));
  }

  /** Returns the transient attributes of a node. */
  static Map<String, String> attributesOf(String node, ClusterState state) {
    return state.status().findNode(node).map(NodeState::attributes).orElse(Map.of());
  }

  private void sendAttributes(NodeState node, Map<String, String> before) {
    TreeSet<String> names = new TreeSet<>(before.keySet());
    names.addAll(node.attributes().keySet());
    for (String name : names) {
      String value = node.attributes().getOrDefault(name, "");
      boolean isInternal = INTERNAL_ATTRIBUTES.stream().anyMatch(name::startsWith);
      if (!isInternal && !value.equals(before.getOrDefault(name, ""))) {
        send(AlertEvent.attribute(node.name(), node.id(), name, value));
      }
    }
  }

  private void send(AlertEvent event) {
    for (AlertConfig alert : configuration.get().alerts()) {
      boolean isSelected =
          alert.events().contains(event.kind())
              && (event.kind() != EventKind.ATTRIBUTES
                  || alert.attributes().isEmpty()
                  || alert.attributes().contains(event.attribute()));
      if (isSelected && alert.recipients().isEmpty()) {
        call(alert, new Recipient("", "", List.of(), List.of()), event);
      } else if (isSelected) {
        alert.recipients().forEach(recipient -> call(alert, recipient, event));
      }
    }
  }

  private void call(AlertConfig alert, Recipient recipient, AlertEvent event) {
    Instant now = clock.instant();
    Map<String, String> options = resolve(recipient.options(), alert.options(), now);
    boolean isDisabled =
        ValueParser.isFalse(options.getOrDefault("enabled", "true"))
            || ValueParser.isFalse(
                resolve(alert.options(), List.of(), now).getOrDefault("enabled", "true"));
    if (isDisabled) {
      return;
    }
    Map<String, String> environment = new HashMap<>(Map.of("PATH", Program.PATH));
    event.variables().forEach((name, value) -> environment.put(AlertEvent.PREFIX + name, value));
    Map.of(
            "recipient", recipient.value(),
            "version", PACEMAKER_VERSION,
            "node_sequence", String.valueOf(++eventCount),
            "timestamp",
                TimestampFormat.format(
                    options.getOrDefault("timestamp-format", DEFAULT_TIMESTAMP),
                    now.atZone(ZoneId.systemDefault())),
            "timestamp_epoch", String.valueOf(now.getEpochSecond()),
            "timestamp_usec", "%06d".formatted(now.getNano() / 1000))
        .forEach((name, value) -> environment.put(AlertEvent.PREFIX + name, value));
    Map<String, String> parameters = resolve(recipient.parameters(), alert.parameters(), now);
    Duration timeout =
        DurationParser.parse(options.getOrDefault("timeout", ""))
            .filter(configured -> !configured.isZero() && !configured.isNegative())
            .orElse(DEFAULT_TIMEOUT);
    try {
      preparation.execute(() -> {
        environment.putAll(withSecrets(alert, parameters));
        programs.start(
            new Program(List.of(alert.path()), environment, "", timeout),
            result -> logFailure(alert, event, result));
      });
    } catch (RejectedExecutionException full) {
      logger.warn(
          "alert %s is not called: too many calls wait, or the daemon is stopping"
              .formatted(alert.id()));
    }
  }

  private Map<String, String> withSecrets(AlertConfig alert, Map<String, String> parameters) {
    SecretFiles secrets = SecretFiles.read(parameters);
    if (secrets.problem() != null) {
      // The agent may still reach somebody without that parameter.
      logger.warn("alert %s: %s".formatted(alert.id(), secrets.problem()));
    }
    return secrets.parameters();
  }

  /** Returns the settings that apply now; those of the first sets take precedence. */
  private static Map<String, String> resolve(
      List<SettingSet> first, List<SettingSet> second, Instant now) {
    ConditionContext context = ConditionContext.atTime(now);
    Map<String, String> settings = SettingResolver.resolve(first, context);
    SettingResolver.resolve(second, context).forEach(settings::putIfAbsent);
    return settings;
  }

  private void logFailure(AlertConfig alert, AlertEvent event, ProgramResult result) {
    if (result.endKind() == EndKind.CANCELLED
        || (result.endKind() == EndKind.EXITED && result.exitCode() == 0)) {
      return;
    }
    String reason =
        switch (result.endKind()) {
          case TIMED_OUT -> "timed out";
          case NOT_STARTED -> result.errorOutput();
          default -> "exit " + result.exitCode();
        };
    logger.warn(
        "alert %s failed for %s of %s (%s)"
            .formatted(
                alert.id(), event.variables().get("kind"), event.variables().get("node"), reason));
  }

  /** Ends all agents that still run. */
  @Override
  public void close() {
    stopPrograms.run();
  }
}
