package dev.drover.daemon.metrics;

import dev.drover.format.report.ReadinessJson;
import dev.drover.format.report.ReadinessReport;
import dev.drover.model.status.ClusterReadiness;
import dev.drover.model.status.FaultPrediction;
import dev.drover.model.status.ServiceReadiness;
import io.micrometer.core.instrument.Tags;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Describes the readiness by metrics. Only the leader has them. */
final class ReadinessMetrics {
  /** Port: replaces the values of a gauge. */
  interface Gauges {
    void set(String name, String description, Map<Tags, Double> values);
  }

  private ReadinessMetrics() {}

  static void report(@Nullable ClusterReadiness readiness, Gauges gauges) {
    if (readiness == null) {
      return;
    }
    Map<Tags, Double> ready = new LinkedHashMap<>();
    Map<Tags, Double> seconds = new LinkedHashMap<>();
    for (ServiceReadiness service : readiness.services()) {
      Tags tags = Tags.of("resource", service.service());
      boolean isAtRisk = service.isAtRisk() || !readiness.missingVotes().isEmpty();
      if (isAtRisk || service.isComplete()) {
        ready.put(tags, isAtRisk ? 0.0 : 1.0);
      }
      for (FaultPrediction prediction : service.predictions()) {
        seconds.put(
            tags.and("fault", ReadinessJson.labelOf(prediction.trigger())),
            prediction.staysDown()
                ? Double.POSITIVE_INFINITY
                : (double) ReadinessReport.secondsOf(prediction));
      }
    }
    gauges.set(
        "drover_failover_ready",
        "0 if a service is down or would stay down after a fault that it should survive, or if a vote is missing",
        ready);
    gauges.set(
        "drover_failover_seconds",
        "The simulated downtime of a service after a fault; +Inf if it would stay down",
        seconds);
    gauges.set(
        "drover_readiness_current",
        "1 if the readiness is complete, and the cluster has not changed since",
        Map.of(Tags.empty(), readiness.limitation() == null ? 1.0 : 0.0));
  }
}
