package dev.drover.daemon.metrics;

import dev.drover.daemon.core.NodeContext;
import dev.drover.model.status.CheckState;
import dev.drover.model.status.CheckState.Verdict;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.Map;

/** Describes the health checks that run on this node by metrics. Not thread-safe. */
final class CheckMetrics {
  private final NodeContext context;
  private final MultiGauge states;
  private final MultiGauge values;

  CheckMetrics(MeterRegistry registry, NodeContext context) {
    this.context = context;
    this.states =
        MultiGauge.builder("drover_check_state")
            .description("1 if a health check on this node is in the state that a label names")
            .register(registry);
    this.values =
        MultiGauge.builder("drover_check_value")
            .description("The latest number that a health check on this node has read")
            .register(registry);
  }

  void update() {
    Map<Tags, Double> stateRows = new LinkedHashMap<>();
    Map<Tags, Double> valueRows = new LinkedHashMap<>();
    for (CheckState check : context.statistics().checks().states(context.node())) {
      Tags tags =
          Tags.of("node", check.node(), "resource", check.resource(), "check", check.check());
      for (Verdict verdict : EnumSet.complementOf(EnumSet.of(Verdict.UNKNOWN))) {
        stateRows.put(tags.and("state", verdict.label()), verdict == check.verdict() ? 1.0 : 0.0);
      }
      if (check.value() != null) {
        valueRows.put(tags, Double.valueOf(check.value()));
      }
    }
    replace(states, stateRows);
    replace(values, valueRows);
  }

  private static void replace(MultiGauge gauge, Map<Tags, Double> rows) {
    gauge.register(
        rows.entrySet().stream()
            .<MultiGauge.Row<?>>map(row -> MultiGauge.Row.of(row.getKey(), row.getValue()))
            .toList(),
        true);
  }
}
