package dev.drover.daemon.simulation.days;

import dev.drover.controller.TransitionPlanner;
import dev.drover.daemon.simulation.Setup;
import dev.drover.model.config.CheckConfig;
import dev.drover.policy.Sweeps;
import dev.drover.simulator.exploration.Effect;
import dev.drover.simulator.exploration.Fault;
import dev.drover.simulator.exploration.FaultSequence;
import dev.drover.simulator.exploration.FaultTable;
import dev.drover.simulator.exploration.FaultTable.Row;
import dev.drover.simulator.exploration.Outage;
import dev.drover.simulator.scenario.Scenario;
import dev.drover.simulator.scenario.ScenarioEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Compares the rows of {@code explore} with timelines, and with daemons that have the same faults.
 */
final class RowComparison {
  /** A group is down a little longer than any of its members, which start one after the other. */
  private static final Duration TIMELINE_TOLERANCE = Duration.ofSeconds(3);

  /**
   * Daemons need time to notice a lost node, and their agents, devices, monitors and blocks keep
   * other times than the simulated ones. A fault of a check is noticed up to one interval sooner or
   * later for each restart.
   */
  private static final Duration CLIENT_TOLERANCE = Duration.ofSeconds(15);

  private static final int CLIENT_TOLERANCE_PERCENT = 10;

  /** Only the periodic decision notices that a failure has expired, and its phase is arbitrary. */
  private static final Duration EXPIRY_TOLERANCE = Duration.ofMinutes(1);

  /** Longer than any check needs to notice that a service has fallen behind. */
  private static final Duration EXTRA_WAIT = Duration.ofMinutes(2);

  private static final boolean TRIES_ALL =
      Sweeps.IS_EXHAUSTIVE || System.getProperty("drover.rows") != null;
  private static final Consumer<String> TRACE =
      Boolean.getBoolean("drover.trace") ? System.out::println : line -> {};

  /** A row, with one of the faults that it stands for. */
  private record Prediction(Row row, TimelineDowntimes timeline) {}

  private final Setup setup;
  private final TransitionPlanner planner;
  private final Scenario start;
  private final FaultTable table;
  private final List<String> disagreements = new ArrayList<>();

  RowComparison(Setup setup, TransitionPlanner planner, Scenario start, FaultTable table) {
    this.setup = setup;
    this.planner = planner;
    this.start = start;
    this.table = table;
  }

  List<String> findDisagreements() {
    // The outcomes of a fencing race have a row each, and the daemons may have any of them.
    Map<List<Fault>, List<Prediction>> predictions = new LinkedHashMap<>();
    for (Row row : table.rows()) {
      Map<FaultSequence, TimelineDowntimes> timelines = new HashMap<>();
      row.sequences()
          .forEach(each ->
              timelines.put(
                  each, new TimelineDowntimes(planner, start, each, waitAfter(each, row))));
      compareWithTimelines(row, List.copyOf(timelines.values()));
      for (FaultSequence each : TRIES_ALL ? row.sequences() : row.sequences().subList(0, 1)) {
        predictions
            .computeIfAbsent(withoutRace(each), first -> new ArrayList<>())
            .add(new Prediction(row, Objects.requireNonNull(timelines.get(each))));
      }
    }
    predictions.forEach(this::compareWithDaemons);
    return disagreements;
  }

  private static List<Fault> withoutRace(FaultSequence sequence) {
    return sequence.faults().stream()
        .filter(fault -> fault.kind() != Fault.Kind.FENCING_RACE)
        .toList();
  }

  /** A move that always fails is repeated for ever, and {@code explore} shows its first attempt. */
  private Duration waitAfter(FaultSequence sequence, Row row) {
    Fault.Kind kind = sequence.faults().get(0).kind();
    if (kind == Fault.Kind.FAILING_SWITCHOVER) {
      return Duration.ZERO;
    }
    boolean failsCheck =
        sequence.faults().stream().anyMatch(fault -> fault.kind() == Fault.Kind.CHECK_FAILURE);
    // A check that fails again after a restart does so only after its startup time.
    Duration startup =
        CheckConfig.in(start.cluster().configuration())
            .filter(check -> failsCheck)
            .map(CheckConfig::startup)
            .max(Duration::compareTo)
            .orElse(Duration.ZERO);
    return longestDowntime(row).plus(EXTRA_WAIT).plus(startup);
  }

  private static Duration longestDowntime(Row row) {
    return Collections.max(row.effects().stream().map(Effect::downtime).toList());
  }

  private static boolean staysDown(Row row, String service) {
    return row.outages().stream()
        .anyMatch(outage -> outage.service().equals(service) && outage.downtime() == null);
  }

  private static Stream<Effect> effectsOnRunningServices(Row row) {
    return row.effects().stream().filter(effect -> effect.kind() != Effect.Kind.NOT_RUNNING);
  }

  private void compareWithTimelines(Row row, List<TimelineDowntimes> timelines) {
    for (Effect effect : effectsOnRunningServices(row).toList()) {
      String service = effect.service();
      boolean isDown = timelines.stream().anyMatch(timeline -> timeline.isStillDown(service));
      Duration longest = Collections.max(timelines.stream().map(each -> each.of(service)).toList());
      if (isDown != staysDown(row, service)
          || (!isDown && differ(effect.downtime(), longest, TIMELINE_TOLERANCE))) {
        disagreements.add(
            "%s: %s %s in explore, but has %s%s in the timeline"
                .formatted(
                    row.title(),
                    service,
                    effect.description(),
                    Outage.format(longest),
                    isDown ? " and is still down" : ""));
      }
    }
  }

  private static boolean differ(Duration one, Duration other, Duration tolerance) {
    return one.minus(other).abs().compareTo(tolerance) > 0;
  }

  private void compareWithDaemons(List<Fault> faults, List<Prediction> predictions) {
    List<String> withoutNetwork =
        faults.stream()
            .flatMap(fault -> fault.events().stream())
            .filter(ScenarioEvent.NetworkSplits.class::isInstance)
            .flatMap(split -> ((ScenarioEvent.NetworkSplits) split).withoutReach().stream())
            .toList();
    List<FaultOutcome> predicted =
        predictions.stream().map(each -> FaultOutcome.of(each.row, withoutNetwork)).toList();
    Duration downtime =
        Collections.max(predictions.stream().map(each -> longestDowntime(each.row)).toList());
    List<String> names = faults.stream().map(Fault::description).toList();
    try (DaemonTrial trial = new DaemonTrial(setup, table.services(), TRACE)) {
      FaultOutcome actual = trial.run(faults, downtime);
      if (predicted.contains(actual)) {
        compareWithClient(names, predictions.get(predicted.indexOf(actual)), trial);
      } else {
        disagreements.add("%s%n  explore: %s%n  daemons: %s".formatted(names, predicted, actual));
      }
    }
  }

  private void compareWithClient(List<String> faults, Prediction prediction, DaemonTrial trial) {
    for (Effect effect : effectsOnRunningServices(prediction.row).toList()) {
      String service = effect.service();
      Duration expected = prediction.timeline.of(service);
      Duration seen = trial.downtimeOf(service);
      Duration tolerance =
          CLIENT_TOLERANCE
              .plus(expected.multipliedBy(CLIENT_TOLERANCE_PERCENT).dividedBy(100))
              .plus(prediction.timeline.waitsForExpiry() ? EXPIRY_TOLERANCE : Duration.ZERO);
      if (!staysDown(prediction.row, service)) {
        String comparison =
            "%s: %s is down for %s in the timeline, and for %s among daemons"
                .formatted(faults, service, Outage.format(expected), Outage.format(seen));
        TRACE.accept(comparison);
        if (differ(expected, seen, tolerance)) {
          disagreements.add(comparison);
        }
      }
    }
  }
}
