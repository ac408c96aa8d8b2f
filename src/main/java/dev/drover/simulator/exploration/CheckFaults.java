package dev.drover.simulator.exploration;

import dev.drover.executor.check.StartupTimes;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.model.signer.SignerConfig;
import dev.drover.simulator.cluster.SimulatedCheckRunner.ActiveCheck;
import dev.drover.simulator.scenario.ScenarioEvent;
import dev.drover.simulator.scenario.ScenarioEvent.CheckReturns;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Lists the faults of health checks, and the times that checks need to notice them. */
final class CheckFaults {
  /** The value of a check that must rise, if nothing gives it another one. */
  private static final BigDecimal FIRST_VALUE = BigDecimal.valueOf(1000);

  static final int RISE_PER_MINUTE = 30;

  private static final Duration MIN_WARM_UP = Duration.ofMinutes(1);

  /** The time after its margin in which a signer gets its block, starts, and sees another one. */
  private static final Duration SIGNER_START = Duration.ofSeconds(40);

  private CheckFaults() {}

  /**
   * Returns the events after which all checks of a new cluster have passed; none without checks.
   */
  static List<ScenarioEvent> warmUp(Configuration configuration) {
    List<ScenarioEvent> events = new ArrayList<>();
    for (ResourceConfig resource : configuration.allResources().toList()) {
      CheckConfig.in(SettingSet.combine(resource.meta())).stream()
          .filter(CheckFaults::needsRisingValue)
          .forEach(check ->
              events.add(
                  new CheckReturns(
                      check.name(),
                      resource.id(),
                      null,
                      false,
                      FIRST_VALUE.toPlainString(),
                      RISE_PER_MINUTE)));
    }
    Duration handover =
        SignerConfig.in(configuration).stream()
            .map(signer -> Duration.ofMillis(signer.marginMs()).plus(SIGNER_START))
            .max(Comparator.naturalOrder())
            .orElse(Duration.ZERO);
    CheckConfig.in(configuration)
        .map(CheckFaults::timeToCompare)
        .max(Comparator.naturalOrder())
        .map(time -> Collections.max(List.of(handover.plus(time), MIN_WARM_UP)))
        .ifPresent(
            time -> events.add(new ScenarioEvent.TimePasses(Duration.ofSeconds(time.toSeconds()))));
    return events;
  }

  /** Whether events must supply a rising value. A block time comes from the simulated chain. */
  static boolean needsRisingValue(CheckConfig check) {
    return mustRise(check) && !check.readsBlockTime();
  }

  private static boolean mustRise(CheckConfig check) {
    return !check.advancesWithin().isZero();
  }

  /** Returns the faults of each check that is healthy: on one node, and on all. */
  static List<Fault> of(List<ActiveCheck> active) {
    Set<Fault> faults = new LinkedHashSet<>();
    for (ActiveCheck each : active) {
      if (each.isUnhealthy()) {
        continue;
      }
      faults.add(failure(each, each.node()));
      faults.add(failure(each, null));
      if (needsRisingValue(each.check())) {
        faults.add(stall(each, active));
        faults.add(halt(each, active));
      }
    }
    return List.copyOf(faults);
  }

  private static String nameOf(ActiveCheck active) {
    return "check " + active.check().name() + " of " + active.service();
  }

  private static Fault failure(ActiveCheck active, @Nullable String node) {
    return Fault.of(
        Fault.Kind.CHECK_FAILURE,
        nameOf(active) + " fails " + (node == null ? "everywhere" : "on " + node),
        List.of(new CheckReturns(active.check().name(), active.service(), node, true, null, 0)));
  }

  /** Stops one value, while the others rise. */
  private static Fault stall(ActiveCheck stalled, List<ActiveCheck> active) {
    List<ScenarioEvent> events = keepRising(withSameSource(stalled, active));
    events.add(returns(stalled, stalled.node(), valueOf(stalled), 0));
    return Fault.of(
        Fault.Kind.CHECK_FAILURE, nameOf(stalled) + " stalls on " + stalled.node(), events);
  }

  /** Lets those values of one source rise that only come from the status of a cluster. */
  static List<ScenarioEvent> keepRising(List<ActiveCheck> checks) {
    return continueValues(
        checks.stream().filter(each -> each.result() == null).toList(), RISE_PER_MINUTE);
  }

  /** Stops the values of all checks that follow the same source, such as a chain. */
  private static Fault halt(ActiveCheck stalled, List<ActiveCheck> active) {
    List<ActiveCheck> halted = withSameSource(stalled, active);
    boolean isOfOneService =
        halted.stream().allMatch(each -> each.service().equals(stalled.service()));
    String subject = isOfOneService ? nameOf(stalled) : stalled.check().attribute();
    return Fault.of(Fault.Kind.HALT, subject + " stalls everywhere", continueValues(halted, 0));
  }

  static List<ActiveCheck> withSameSource(ActiveCheck one, List<ActiveCheck> active) {
    String attribute = one.check().attribute();
    return active.stream()
        .filter(each ->
            attribute == null
                ? nameOf(each).equals(nameOf(one))
                : attribute.equals(each.check().attribute()))
        .toList();
  }

  /** Lets each check continue from its own value, and from the highest one on other nodes. */
  static List<ScenarioEvent> continueValues(List<ActiveCheck> checks, int risePerMinute) {
    BigDecimal highest =
        checks.stream()
            .map(CheckFaults::valueOf)
            .max(Comparator.naturalOrder())
            .orElse(FIRST_VALUE);
    Set<ScenarioEvent> events = new LinkedHashSet<>();
    checks.forEach(each -> events.add(returns(each, null, highest, risePerMinute)));
    for (ActiveCheck behind : checks) {
      if (valueOf(behind).compareTo(highest) < 0) {
        events.add(returns(behind, behind.node(), valueOf(behind), risePerMinute));
      }
    }
    return new ArrayList<>(events);
  }

  static BigDecimal valueOf(ActiveCheck active) {
    return Objects.requireNonNullElse(active.value(), FIRST_VALUE);
  }

  static CheckReturns returns(
      ActiveCheck active, @Nullable String node, BigDecimal value, int risePerMinute) {
    return new CheckReturns(
        active.check().name(), active.service(), node, false, value.toPlainString(), risePerMinute);
  }

  /**
   * Returns the time after which an unhealthy check has certainly counted as failed.
   *
   * @param restarts how often its service may have been restarted for it
   */
  static Duration timeToFail(CheckConfig check, int restarts) {
    Duration failures = check.interval().multipliedBy(check.failures() + 1L);
    Duration stall =
        mustRise(check) ? check.advancesWithin().plus(timeToCompare(check)) : Duration.ZERO;
    Duration startup = restarts == 0 ? Duration.ZERO : StartupTimes.after(check, restarts - 1);
    return failures.plus(stall).plus(startup);
  }

  /** Returns the time in which all nodes have published two values. */
  private static Duration timeToCompare(CheckConfig check) {
    return check.interval().plus(check.publishInterval()).multipliedBy(2);
  }
}
