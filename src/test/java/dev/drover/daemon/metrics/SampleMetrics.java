package dev.drover.daemon.metrics;

import dev.drover.analysis.observation.ClusterObservation;
import dev.drover.analysis.observation.ClusterObservation.OtherNode;
import dev.drover.analysis.observation.NodeCondition;
import dev.drover.analysis.observation.NodeHosts;
import dev.drover.analysis.observation.ReplicationState;
import dev.drover.cli.common.SchedulerLoader;
import dev.drover.daemon.command.surveys.ClusterObserver.UndecidedObservation;
import dev.drover.daemon.core.DaemonLogger;
import dev.drover.daemon.core.FixedClockMachine;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.NodeEventLoop;
import dev.drover.daemon.core.TestContexts;
import dev.drover.executor.ResourceAgent;
import dev.drover.executor.check.CheckHost;
import dev.drover.executor.check.CheckReading;
import dev.drover.executor.check.OtherNodes;
import dev.drover.executor.check.ResourceChecks;
import dev.drover.executor.check.StartupTimes;
import dev.drover.executor.process.TaskTimer;
import dev.drover.format.DaemonThreads;
import dev.drover.format.InputException;
import dev.drover.format.report.ClusterStatusData.LinkState;
import dev.drover.format.report.ClusterStatusData.Votes;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.problem.ProblemId;
import dev.drover.model.problem.RemedyKind;
import dev.drover.model.status.ClusterReadiness;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.FaultPrediction;
import dev.drover.model.status.ServiceReadiness;
import dev.drover.scheduler.Scheduler;
import dev.drover.simulator.preview.TransitionPreview;
import dev.drover.state.ClusterStateSnapshot.FencingRecord;
import dev.drover.state.ClusterStateSnapshot.LastChange;
import dev.drover.state.LogEntry;
import dev.drover.state.StatusDraft;
import dev.drover.state.StatusPatch;
import dev.drover.transport.peer.SiteFileReader;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Writes the metrics of a member without a daemon. Its cluster has all that a metric describes. */
final class SampleMetrics implements AutoCloseable {
  static final Instant NOW = Instant.parse("2026-03-01T03:00:00Z");

  private static final String SITE =
      "{cluster: shop, node: a, role: member, members: {a: h1, b: h2, w: {addresses: h3, witness: yes}}}";

  private static final String CONFIGURATION =
      """
      options: {fencing-enabled: false}
      nodes:
        a: {attributes: {rack: r1, site: north, standby: 'off', bmc_password: s3cret}}
        b: {attributes: {rack: r2}}
      resources:
        - group: shop
          options: {migration-threshold: 3}
          members:
            - {primitive: db, agent: 'ocf:acme:db'}
            - {primitive: web, agent: 'ocf:acme:web', options: {migration-threshold: 5}}
        - clone: log
          of: {primitive: logger, agent: 'systemd:logger', checks: {up: {tcp: '127.0.0.1:514'}}}
      constraints:
        - {locate: shop, on: a, score: 50}
        - {locate: log, on: b, score: -INFINITY}
      """;

  private final Scheduler scheduler = SchedulerLoader.create(Path.of("rules"));
  Map<String, String> rules = Map.of();
  private final NodeEventLoop loop;
  private final NodeContext context;
  private final NodeMetrics metrics;
  private ClusterState state;

  SampleMetrics() throws InputException {
    DaemonLogger logger = new DaemonLogger(new PrintWriter(new StringWriter()));
    InstantSource clock = InstantSource.fixed(NOW);
    loop = new NodeEventLoop(DaemonThreads.scheduler("test"), logger);
    context =
        TestContexts.of(
            SiteFileReader.read(SITE, "site.yaml", Path.of("/etc/drover")),
            loop,
            new FixedClockMachine(clock),
            logger);
    metrics =
        new NodeMetrics(
            context,
            () ->
                new NodeCondition(
                    NOW.plus(Duration.ofDays(300)), 5L << 30, "/var/lib/drover", null),
            true);
    state = ClusterFileReader.read(CONFIGURATION, "cluster.yaml");
    carryOutDecisions();
  }

  private void carryOutDecisions() {
    for (int i = 0; i < 4; i++) {
      state =
          TransitionPreview.create(state, scheduler.decide(state, NOW), List.of(), NOW)
              .stateAfter();
    }
  }

  void setTransientAttribute(String node, String name, String value) {
    StatusDraft draft = new StatusDraft(state);
    draft.node(node).attributes().put(name, value);
    state = draft.toState();
  }

  void markUnhealthy(String node, String resource) {
    StatusDraft draft = new StatusDraft(state);
    String now = Long.toString(NOW.toEpochMilli());
    draft.node(node).privateAttributes().put("#check-unhealthy-" + resource, now);
    state = draft.toState();
  }

  void setFlag(String node, String name, String value) {
    StatusDraft draft = new StatusDraft(state);
    draft.node(node).flags().put(name, value);
    state = draft.toState();
  }

  void loseNode(String node) {
    StatusDraft draft = new StatusDraft(state);
    draft.node(node).markLost();
    state = draft.toState();
  }

  /**
   * Replaces the cluster by one with the remote node far, and a guest whose machine is disabled.
   */
  void useRemoteNodes() throws InputException {
    state =
        ClusterFileReader.read(
            """
            options: {fencing-enabled: false}
            nodes: [a]
            resources:
              - {primitive: far, agent: 'ocf:pacemaker:remote'}
              - {primitive: vm, agent: 'ocf:acme:vm', options: {remote-node: guest, target-role: Stopped}}
            """,
            "cluster.yaml");
    carryOutDecisions();
  }

  void beginMaintenance() throws InputException {
    state =
        ClusterFileReader.read(
            CONFIGURATION.replace("fencing-enabled: false", "maintenance-mode: yes"),
            "cluster.yaml");
  }

  /** Lets a resource fail on all nodes, so that it stops. */
  void stopWeb() {
    StatusDraft draft = new StatusDraft(state);
    for (String node : List.of("a", "b")) {
      draft.node(node).attributes().put("fail-count-web#start_0", "INFINITY");
    }
    state = draft.toState();
    carryOutDecisions();
  }

  /** Lets the group fail, and the leader decide and fence. */
  void causeTrouble() {
    StatusDraft draft = new StatusDraft(state);
    draft.node("a").attributes().put("fail-count-web#start_0", "INFINITY");
    draft.node("b").attributes().put("fail-count-db#start_0", "2");
    state = draft.toState();
    context.statistics().leaderElected();
    context.statistics().syncsMeasured(Duration.ofMillis(600));
    context.statistics().heartbeatsLost("b");
    context.statistics().measure(scheduler::decideWithAgentCalls).plan(state, NOW);
    FencingRecord fencing =
        new FencingRecord("b", "off", false, "a", "no answer", NOW.toEpochMilli());
    context
        .statistics()
        .entryApplied(
            new LogEntry.StatusChange(
                StatusPatch.between(state.status(), state.status()),
                List.of(),
                List.of(fencing, old(fencing)),
                NOW.toEpochMilli(),
                List.of(),
                null));
  }

  private static FencingRecord old(FencingRecord record) {
    return new FencingRecord(
        record.target(), record.action(), false, "a", "", record.finishedAt() - 1);
  }

  /** Returns a readiness in which {@code web} restarts after a failure, but has no other node. */
  private static ClusterReadiness readiness() {
    var obstacle =
        ClusterProblem.warning(
            ProblemId.NODE_STANDBY, "b", "b is in standby", RemedyKind.END_STANDBY.of("b"));
    List<FaultPrediction> predictions =
        List.of(
            new FaultPrediction(
                FaultPrediction.Trigger.SERVICE_FAILURE,
                "a",
                List.of("a"),
                Duration.ofSeconds(2),
                null),
            new FaultPrediction(
                FaultPrediction.Trigger.POWER_LOSS, "a", List.of(), Duration.ZERO, obstacle));
    return new ClusterReadiness(
        List.of(new ServiceReadiness("web", true, true, true, predictions)), NOW, null);
  }

  /** Returns the metrics, in which {@code b} does not answer over one of its links. */
  String scrape() {
    return metrics.scrape(
        Optional.of(new NodeHealth("a", true, NOW, Map.of(), false)),
        Optional.of(
            new UndecidedObservation(
                state,
                scheduler::decideWithAgentCalls,
                new LastChange("ann", NOW.toEpochMilli()),
                rules,
                readiness(),
                decision ->
                    new ClusterObservation(
                        NOW,
                        "a",
                        new Votes(2, 3, List.of(), List.of()),
                        new ReplicationState(
                            "a", null, null, List.of(), Map.of(), List.of(), List.of(), null, null,
                            false, false),
                        state,
                        decision,
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(
                            new OtherNode(
                                "b",
                                List.of("h2:7800", "h4:7800"),
                                List.of(
                                    new LinkState("h2:7800", true, NOW),
                                    new LinkState("h4:7800", false, NOW)))),
                        new NodeHosts(Map.of()),
                        Map.of(),
                        Map.of(),
                        null,
                        List.of(),
                        facts -> decision.checks().diagnose(facts).orElseThrow()))));
  }

  /** Starts a health check on this node, whose first run has a result at once. */
  void runCheck(CheckConfig check, CheckReading reading) {
    ResourceChecks checks =
        new ResourceChecks(new SingleRunHost(reading), new StartupTimes(), "web", null, () -> {});
    checks.start(check.toOptions(), false, Duration.ZERO);
    context.statistics().checks().add(checks);
  }

  private record SingleRunHost(CheckReading reading) implements CheckHost, TaskTimer {
    @Override
    public TaskTimer timer() {
      return this;
    }

    @Override
    public void schedule(Duration delay, Runnable task) {
      if (delay.isZero()) {
        task.run();
      }
    }

    @Override
    public Duration now() {
      return Duration.ZERO;
    }

    @Override
    public ResourceAgent.RunningCall read(
        String resource, CheckConfig check, Consumer<CheckReading> then) {
      then.accept(reading);
      return () -> {};
    }

    @Override
    public void publish(String attribute, String value, Runnable then) {
      then.run();
    }

    @Override
    public void readOtherNodes(String attribute, Consumer<Optional<OtherNodes>> then) {
      then.accept(Optional.empty());
    }

    @Override
    public long currentTimeMillis() {
      return NOW.toEpochMilli();
    }
  }

  /** Returns the metrics of a daemon that hangs. */
  String scrapeWhileHanging() {
    return metrics.scrape(Optional.empty(), Optional.empty());
  }

  @Override
  public void close() {
    loop.close();
  }
}
