package dev.drover.daemon.execution;

import dev.drover.daemon.core.DaemonLogger;
import dev.drover.daemon.core.Machine;
import dev.drover.daemon.core.NodeContext;
import dev.drover.devices.FencingDevice;
import dev.drover.devices.FencingDeviceReader;
import dev.drover.devices.FencingDeviceReader.ParsedDevice;
import dev.drover.executor.AgentCall;
import dev.drover.executor.ResourceAgent;
import dev.drover.executor.process.SystemTimer;
import dev.drover.executor.process.TaskTimer;
import dev.drover.fencing.CallPermit;
import dev.drover.fencing.FencingExecutor;
import dev.drover.fencing.FencingExecutor.FencingConfiguration;
import dev.drover.fencing.FencingHistory;
import dev.drover.fencing.FencingHistory.FencingHistoryEntry;
import dev.drover.fencing.FencingRequest;
import dev.drover.fencing.FencingResult;
import dev.drover.fencing.LevelGate;
import dev.drover.fencing.SlotGate;
import dev.drover.fencing.agent.FenceAgent;
import dev.drover.fencing.agent.FenceAgent.FenceAgentResult;
import dev.drover.fencing.agent.FenceAgentMetadataCache;
import dev.drover.fencing.device.DeviceExaminer;
import dev.drover.fencing.device.DeviceRunner;
import dev.drover.fencing.device.FencingDeviceResourceAgent;
import dev.drover.fencing.device.PowerStatusQueries;
import dev.drover.fencing.device.TargetCheck;
import dev.drover.fencing.slots.DeviceTimes;
import dev.drover.fencing.slots.SlotTerms;
import dev.drover.format.xml.AgentMetadataReader;
import dev.drover.model.config.Configuration;
import dev.drover.model.fact.ValueParser;
import dev.drover.model.plan.Examination;
import dev.drover.model.plan.ExaminationResult;
import dev.drover.model.plan.ExecutionPolicy;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.ExaminationSubject;
import dev.drover.protocol.FencingAssignment;
import dev.drover.protocol.LeaderToken;
import dev.drover.scheduler.conditions.ConditionContext;
import dev.drover.scheduler.conditions.SettingResolver;
import dev.drover.scheduler.facts.FencingTopologyBuilder;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Fences nodes with the fencing devices that are currently configured. */
public final class FencingService implements AutoCloseable {
  /** Receives the result of fencing, on any thread. */
  @FunctionalInterface
  public interface ResultListener {
    /**
     * Handles the end of fencing.
     *
     * @param reason the device that fenced the node, or why fencing failed
     */
    void fencingFinished(FencingResult.Certainty certainty, String reason);
  }

  private static final int MAX_HISTORY = 200;

  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final SystemTimer timer;
  private final FencingHistory history;
  private final DeviceRunner runner;
  private final FencingExecutor fencingExecutor;
  private final InstantSource clock;
  private final DaemonLogger daemonLogger;
  private final InstantSource monotonicClock;
  private final FencingPermit permit;
  private final RecentFencingAttempts recentAttempts;
  private final PairGates gates;

  /**
   * The nodes that this member of a pair is fencing by its own decision, each with the mark of its
   * request.
   */
  private final Map<String, Object> ownTargets = new ConcurrentHashMap<>();

  public FencingService(FenceAgent agents, NodeContext context) {
    Machine machine = context.machine();
    this.clock = machine.clock();
    this.timer = machine.newTimer("fence-timer");
    this.daemonLogger = context.logger();
    this.monotonicClock = machine.monotonicClock();
    this.permit = new FencingPermit(monotonicClock, context.pauses());
    this.recentAttempts = new RecentFencingAttempts(monotonicClock);
    history = new FencingHistory(MAX_HISTORY, clock);
    // Delays end on the event loop, after the cancellations that have arrived before. After a
    // stall they last longer, but only once, so that an overloaded daemon still fences.
    TaskTimer waits =
        new TaskTimer() {
          @Override
          public Duration now() {
            return timer.now();
          }

          @Override
          public void schedule(Duration delay, Runnable task) {
            context
                .loop()
                .schedule(
                    delay, () -> context.loop().schedule(context.pauses().timeToCatchUp(), task));
          }
        };
    runner =
        new DeviceRunner(
            agents, new FenceAgentMetadataCache(agents, AgentMetadataReader::read), waits);
    gates = new PairGates(context, runner.queries(), timer);
    fencingExecutor =
        new FencingExecutor(
            context.node(),
            runner,
            new TargetCheck(runner, timer),
            history,
            waits,
            machine.random());
  }

  /** Replaces the fencing devices and levels by those of a configuration. */
  public void useConfiguration(ClusterState state) {
    List<FencingDevice> devices =
        FencingTopologyBuilder.devices(state.configuration(), clock.instant())
            .map(this::withLoggedProblems)
            .toList();
    fencingExecutor.configure(
        new FencingConfiguration(devices, FencingTopologyBuilder.build(state, clock.instant())));
  }

  /**
   * Asks the agents of all devices for their metadata, unless that is known. A fencing needs it
   * first, and a member that monitors no such device would have to wait for it.
   */
  public void loadAgentMetadata(ClusterState state) {
    FencingTopologyBuilder.devices(state.configuration(), clock.instant())
        .forEach(parsed -> {
          // A fencing asks again after a failure, and reports it.
          var unused = runner.metadata(parsed.device());
        });
  }

  private FencingDevice withLoggedProblems(ParsedDevice parsedDevice) {
    FencingDevice device = parsedDevice.device();
    parsedDevice.problems().forEach(problem -> daemonLogger.warn(device.id() + ": " + problem));
    return device;
  }

  /** Returns an agent that runs fencing devices as resources, and passes all other calls on. */
  public ResourceAgent withDevices(ResourceAgent others, StartRecords startRecords) {
    ResourceAgent devices =
        new FencingDeviceResourceAgent(runner, FencingService::device, startRecords.resources());
    return (call, whenEnded) ->
        (call.agent().isFenceDevice() ? devices : others).start(call, whenEnded);
  }

  private static FencingDevice device(AgentCall call) {
    return FencingDeviceReader.read(call.resource(), call.agent().type(), call.parameters())
        .device();
  }

  /** Fences a node with the devices that are configured for it. */
  public void startFencing(
      FencingAssignment assignment,
      ClusterState state,
      String requester,
      FencerPosition position,
      ResultListener listener) {
    LevelGate gate = position == FencerPosition.CONNECTED ? gates.toMeasure(assignment) : null;
    start(assignment, state, requester, position, gate, listener);
  }

  /** Returns the gate for all attempts to fence the lost partner of this member. */
  public SlotGate newSlotGate(String node, SlotTerms terms, SlotGate.Surroundings surroundings) {
    return gates.forSlots(node, terms, surroundings);
  }

  /** Fences the lost partner of this member, as soon as a gate admits a level. */
  public void startFencingInSlots(
      FencingAssignment assignment,
      ClusterState state,
      String requester,
      SlotGate gate,
      ResultListener listener) {
    start(assignment, state, requester, FencerPosition.ALONE, gate, listener);
  }

  /** Returns and forgets how long the devices have taken for each member that was running. */
  public Map<String, DeviceTimes> takeMeasurements() {
    return gates.takeMeasurements();
  }

  private void start(
      FencingAssignment assignment,
      ClusterState state,
      String requester,
      FencerPosition position,
      @Nullable LevelGate gate,
      ResultListener listener) {
    Instant arrival = monotonicClock.instant();
    if (permit.rejects(assignment.target(), arrival)) {
      listener.fencingFinished(FencingResult.Certainty.FAILED, FencingExecutor.OUTDATED);
      return;
    }
    // fencing levels may depend on node attributes, which can change at any time
    useConfiguration(state);
    FencingRequest request = assignment.toRequest(requester);
    boolean isDecidedHere = assignment.token().equals(LeaderToken.NONE);
    Object mark = new Object();
    if (isDecidedHere) {
      ownTargets.put(assignment.target(), mark);
    }
    CallPermit callPermit =
        permit.forRequest(assignment.target(), arrival, isDecidedHere, position, gate);
    var unused =
        recentAttempts
            .joinOrStart(assignment, () -> fencingExecutor.fence(request, callPermit))
            .whenComplete((result, error) -> ownTargets.remove(assignment.target(), mark))
            .thenAccept(result ->
                listener.fencingFinished(
                    result.certainty(),
                    result.hasSucceeded() ? describe(result) : result.reason()));
  }

  /**
   * Asks a fencing device whether it works, which switches nothing.
   *
   * @return completes on any thread, and never exceptionally
   * @throws IllegalArgumentException if the configuration has no such device
   */
  public CompletableFuture<FenceAgentResult> testDevice(String name, Configuration configuration) {
    List<FencingDevice> devices =
        FencingTopologyBuilder.devices(configuration, clock.instant())
            .map(ParsedDevice::device)
            .toList();
    FencingDevice found =
        devices.stream()
            .filter(device -> device.id().equals(name))
            .findFirst()
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "`%s`: expected the name of a fencing device%s"
                        .formatted(
                            name,
                            devices.isEmpty()
                                ? ""
                                : devices.stream()
                                    .map(FencingDevice::id)
                                    .collect(Collectors.joining(", ", ": ", "")))));
    return runner.test(found, TIMEOUT);
  }

  /**
   * Whether any device may be able to fence a node; false only if every configured device says that
   * it cannot, and rules have not chosen any.
   *
   * @return completes on any thread, and never exceptionally
   */
  public CompletableFuture<Boolean> hasDeviceFor(FencingAssignment assignment, ClusterState state) {
    if (assignment.levels() != null) {
      return CompletableFuture.completedFuture(!assignment.levels().isEmpty());
    }
    useConfiguration(state);
    FencingRequest request = assignment.toRequest("");
    return fencingExecutor.hasDeviceFor(
        request.node(), request.excludedDevices(), request.timeout());
  }

  /** Returns the queries of the power status, which make way for any fencing. */
  public PowerStatusQueries powerStatus() {
    return runner.queries();
  }

  void cancelExaminations() {
    runner.examinations().cancelAll();
  }

  /** Examines a device, unless this member is fencing. Completes on any thread. */
  CompletableFuture<ExaminationResult> examine(Examination examination) {
    if (fencingExecutor.isFencing()) {
      return CompletableFuture.completedFuture(ExaminationResult.GAVE_WAY);
    }
    ExaminationSubject subject = examination.subject();
    String agent = Objects.requireNonNull(examination.agent()).type();
    return new DeviceExaminer(runner)
        .examine(
            FencingDeviceReader.read(subject.resource(), agent, examination.parameters()).device(),
            subject.name());
  }

  /** Returns whether a configuration allows fencing at all. */
  public static boolean isEnabled(Configuration configuration, Instant now) {
    String enabled =
        SettingResolver.resolve(configuration.options(), ConditionContext.atTime(now))
            .get("fencing-enabled");
    return enabled == null || ValueParser.isTrue(enabled);
  }

  /**
   * Whether a member may use devices that cut the power of a node. This switches nothing.
   *
   * @return completes on any thread, and never exceptionally
   */
  public CompletableFuture<Boolean> canCutPower(
      String member, String target, ExecutionPolicy policy) {
    return fencingExecutor.canCutPower(
        target,
        policy.fencingLevels().get(target),
        policy.deviceAccess().excludedDevices(member, target),
        TIMEOUT);
  }

  private static String describe(FencingResult result) {
    if (result.devices().isEmpty()) {
      return result.reason();
    }
    return "by %s in %d ms%s"
        .formatted(
            String.join(" and ", result.devices()),
            result.duration().toMillis(),
            result.reason().isEmpty() ? "" : "; " + result.reason());
  }

  /** Handles that no heartbeat of a node has arrived for at least some time. */
  public void nodeSilent(String node, Duration silence) {
    recentAttempts.nodeSilent(node, silence);
  }

  /** Handles that a node has connected, or that its heartbeats arrive again. */
  public void nodeReachable(String node) {
    recentAttempts.nodeReachable(node);
  }

  /** Records an operator's confirmation that a node is off. */
  public void confirmNodeOff(String node, String requester) {
    fencingExecutor.confirm(node, requester);
  }

  /**
   * Cancels fencing. A device that was asked already may still act.
   *
   * @param reason for the fencing history
   */
  public void cancelFencing(String node, String reason) {
    ownTargets.remove(node);
    fencingExecutor.cancelBeforeStart(node, reason);
  }

  /** Cancels what a leader has assigned, unless that has only joined this member's own request. */
  void cancelForLeader(String node, String reason) {
    if (!ownTargets.containsKey(node)) {
      cancelFencing(node, reason);
    }
  }

  /**
   * Whether fencing always ends a machine, so that no node that still runs can have been fenced.
   *
   * @return completes on any thread, and never exceptionally
   */
  public CompletableFuture<Boolean> hasOnlyPowerDevices(ClusterState state) {
    useConfiguration(state);
    return fencingExecutor.hasOnlyPowerDevices();
  }

  /** Returns what was fenced from this node, newest first. */
  public List<FencingHistoryEntry> history() {
    return history.entries();
  }

  @Override
  public void close() {
    timer.close();
  }
}
