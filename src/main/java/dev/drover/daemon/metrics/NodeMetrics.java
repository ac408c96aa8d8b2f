package dev.drover.daemon.metrics;

import dev.drover.analysis.observation.NodeCondition;
import dev.drover.daemon.command.surveys.ClusterObserver.UndecidedObservation;
import dev.drover.daemon.core.DaemonStatistics;
import dev.drover.daemon.core.NodeContext;
import dev.drover.transport.peer.SiteConfiguration;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Writes the metrics of a node in the text format of Prometheus. Not thread-safe. */
final class NodeMetrics {
  static final String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final @Nullable ClusterMetrics clusterMetrics;
  private final CheckMetrics checkMetrics;
  private final Set<String> countedNodes = ConcurrentHashMap.newKeySet();
  private Optional<NodeHealth> health = Optional.empty();

  /**
   * Registers the metrics.
   *
   * @param condition measures the condition of this node
   * @param hasClusterState whether the node has a copy of the cluster's state
   */
  NodeMetrics(NodeContext context, Supplier<NodeCondition> condition, boolean hasClusterState) {
    this.clusterMetrics = hasClusterState ? new ClusterMetrics(registry, context.clock()) : null;
    this.checkMetrics = new CheckMetrics(registry, context);
    registerState(context, condition);
    registerHeartbeatLosses(context.statistics(), context.site());
    context.nodes().onChange(list -> registerHeartbeatLosses(context.statistics(), context.site()));
    if (hasClusterState) {
      registerStatistics(context.statistics());
    }
    List.of(new JvmMemoryMetrics(), new UptimeMetrics()).forEach(binder -> binder.bindTo(registry));
  }

  private void registerState(NodeContext context, Supplier<NodeCondition> condition) {
    String version = NodeMetrics.class.getPackage().getImplementationVersion();
    Gauge.builder("drover_version", () -> 1)
        .description("The version and role of the daemon as labels; always 1")
        .tag("version", version == null ? "" : version)
        .tag("role", context.site().role().text())
        .register(registry);
    gauge(
        "drover_event_loop_responds",
        "1 if the daemon handles events, 0 if it hangs",
        () -> health.isPresent() ? 1 : 0);
    gauge(
        "drover_event_loop_waiting",
        "Messages and other events that wait to be handled",
        () -> context.loop().waitingTaskCount());
    gauge(
        "drover_leader_known",
        "1 if this node knows the leader of the cluster",
        () -> health.filter(known -> known.leader() != null).isPresent() ? 1 : 0);
    gauge(
        "drover_data_free_bytes",
        "The free space for the data of this node",
        () -> condition.get().freeBytes());
  }

  private void gauge(String name, String description, Supplier<Number> value) {
    Gauge.builder(name, value).description(description).register(registry);
  }

  private static double seconds(@Nullable Instant time) {
    return time == null ? Double.NaN : time.toEpochMilli() / 1000.0;
  }

  private void registerStatistics(DaemonStatistics statistics) {
    FunctionTimer.builder(
            "drover_decision",
            statistics,
            DaemonStatistics::decisionCount,
            counted -> counted.decisionTime().toNanos(),
            TimeUnit.NANOSECONDS)
        .description("The decisions of this node as the leader, and the time they took")
        .register(registry);
    gauge(
        "drover_last_decision_timestamp_seconds",
        "When this node made its last decision as the leader",
        () -> seconds(statistics.lastDecisionTime()));
    gauge(
        "drover_data_sync_seconds",
        "The median time of the latest syncs to the data directory of this node",
        () -> statistics.syncTime().toMillis() / 1000.0);
    FunctionCounter.builder(
            "drover_recordings_lost", statistics, DaemonStatistics::lostRecordingCount)
        .description("The decisions that this node could not record")
        .register(registry);
    FunctionCounter.builder("drover_elections", statistics, DaemonStatistics::electionCount)
        .description("How often this node has found a leader")
        .register(registry);
    for (boolean succeeded : new boolean[] {true, false}) {
      FunctionCounter.builder(
              "drover_fencings", statistics, counted -> counted.fencingCount(succeeded))
          .description("Completed fencings in the whole cluster")
          .tag("result", succeeded ? "succeeded" : "failed")
          .register(registry);
    }
  }

  private void registerHeartbeatLosses(DaemonStatistics statistics, SiteConfiguration site) {
    site.nodeList().names().stream()
        .filter(node -> !node.equals(site.node()) && countedNodes.add(node))
        .forEach(node ->
            FunctionCounter.builder(
                    "drover_heartbeats_lost",
                    statistics,
                    counted -> counted.heartbeatLossCount(node))
                .description("How often the heartbeats of a node have stopped arriving here")
                .tag("node", node)
                .register(registry));
  }

  /**
   * Returns all metrics.
   *
   * @param newHealth empty if the event loop does not respond
   * @param observation empty if the event loop does not respond, or the node has no copy of the
   *     cluster's state
   */
  String scrape(Optional<NodeHealth> newHealth, Optional<UndecidedObservation> observation) {
    health = newHealth;
    checkMetrics.update();
    if (clusterMetrics != null) {
      clusterMetrics.update(observation);
    }
    return registry.scrape();
  }
}
