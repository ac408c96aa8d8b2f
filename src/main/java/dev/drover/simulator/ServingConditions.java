package dev.drover.simulator;

import dev.drover.executor.check.CheckReading;
import dev.drover.model.Role;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.simulator.StepReport.AppliedEvent;
import dev.drover.simulator.scenario.ChainEvent;
import dev.drover.simulator.scenario.ScenarioEvent;
import dev.drover.simulator.scenario.ScenarioEvent.CheckReturns;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Follows the events after which a running service is of no use to its clients: its machine has no
 * network, or what a health check reads is wrong. That is so before the cluster notices it, and
 * even if the cluster tolerates it.
 */
public final class ServingConditions {
  private record Answer(CheckReturns result, Instant since) {
    Optional<BigDecimal> valueAt(CheckConfig check, Instant time) {
      long rise = Duration.between(since, time).toSeconds() * result.risePerMinute() / 60;
      return Optional.ofNullable(result.value())
          .map(text -> CheckReading.ofValue(check, text).value())
          .map(first -> first.add(BigDecimal.valueOf(rise)));
    }
  }

  private final List<Answer> answers = new ArrayList<>();
  private final Map<String, ChainEvent.NodeLags> lags = new HashMap<>();
  private List<String> withoutNetwork = List.of();
  private final Set<String> withoutClients = new HashSet<>();
  private boolean isChainHalted;
  private boolean hasRisingValue;

  /** Returns the conditions at the end of a simulation. */
  public static ServingConditions after(List<StepReport> steps) {
    ServingConditions conditions = new ServingConditions();
    steps.forEach(step -> step.appliedEvents().forEach(conditions::apply));
    return conditions;
  }

  /** Notes an event, and returns whether it is one that can change the conditions. */
  boolean apply(AppliedEvent applied) {
    ScenarioEvent event = applied.event();
    if (event instanceof CheckReturns result) {
      answers.add(new Answer(result, applied.time()));
      hasRisingValue |= result.risePerMinute() != 0;
    } else if (event instanceof ChainEvent.NodeLags lag) {
      lags.put(lag.node(), lag);
    } else if (event instanceof ChainEvent.Halts || event instanceof ChainEvent.Resumes) {
      isChainHalted = event instanceof ChainEvent.Halts;
    } else if (event instanceof ScenarioEvent.NetworkSplits split) {
      withoutNetwork = split.withoutReach();
    } else if (event instanceof ScenarioEvent.ClientNetworkChanged change) {
      change.nodes().forEach(change.works() ? withoutClients::remove : withoutClients::add);
    } else if (event instanceof ScenarioEvent.NetworkHeals) {
      withoutClients.clear();
      withoutNetwork = List.of();
    } else {
      return false;
    }
    return true;
  }

  /** Whether a value rises, so that a check can begin to fail without an event. */
  boolean changeWithTime() {
    return hasRisingValue;
  }

  /** Whether clients reach a node. A node that has only lost other nodes still has its network. */
  public boolean hasNetwork(String node) {
    return !withoutNetwork.contains(node) && !withoutClients.contains(node);
  }

  /**
   * Whether a check of a primitive's role fails on a node. Those of the node itself do not count.
   */
  boolean failsCheck(
      String primitive, String node, Role role, Configuration configuration, Instant time) {
    return (!answers.isEmpty() || !lags.isEmpty())
        && configuration.findResource(primitive).stream()
            .filter(resource -> !CheckConfig.NODE_AGENT.equals(resource.agent()))
            .flatMap(ServingConditions::checksOf)
            .filter(check -> check.appliesTo(role == Role.PROMOTED))
            .anyMatch(check -> fails(check, primitive, node, configuration, time));
  }

  private static Stream<CheckConfig> checksOf(ResourceConfig resource) {
    return CheckConfig.decisiveIn(SettingSet.combine(resource.meta())).stream();
  }

  private boolean fails(
      CheckConfig check, String primitive, String node, Configuration configuration, Instant time) {
    Answer answer = findAnswer(check, primitive, node).orElse(null);
    String text = answer == null ? null : answer.result.value();
    if (answer == null || text == null) {
      return (answer != null && answer.result.fails())
          || (check.readsBlockTime() && lacksBlocks(check, node));
    }
    if (CheckReading.ofValue(check, text).problem() != null) {
      return true;
    }
    List<Answer> rising = findRisingElsewhere(check, node, configuration);
    if (answer.result.risePerMinute() == 0 && !check.advancesWithin().isZero()) {
      // A shared value that has stopped everywhere is no fault of this service.
      String attribute = check.attribute();
      return !rising.isEmpty()
          || attribute == null
          || !CheckConfig.isShared(attribute, configuration);
    }
    Optional<BigDecimal> tolerated =
        answer
            .valueAt(check, time)
            .flatMap(own -> check.maxBehind().map(BigDecimal::valueOf).map(own::add));
    return tolerated.isPresent()
        && rising.stream()
            .flatMap(other -> other.valueAt(check, time).stream())
            .anyMatch(value -> value.compareTo(tolerated.get()) > 0);
  }

  private boolean lacksBlocks(CheckConfig check, String node) {
    ChainEvent.NodeLags event = lags.get(node);
    if (event == null || isChainHalted) {
      return false;
    }
    Duration lag = event.lag();
    return lag == null
        ? !check.advancesWithin().isZero()
        : check.maxBehind().filter(limit -> lag.toMillis() > limit).isPresent();
  }

  /** Returns the rising values that other nodes would publish in the attribute of a check. */
  private List<Answer> findRisingElsewhere(
      CheckConfig check, String node, Configuration configuration) {
    String attribute = check.attribute();
    List<Answer> found = new ArrayList<>();
    for (ResourceConfig resource : configuration.allResources().toList()) {
      for (CheckConfig same : checksOf(resource).toList()) {
        if (attribute != null && attribute.equals(same.attribute())) {
          configuration.nodes().stream()
              .filter(other -> !other.name().equals(node))
              .flatMap(other -> findAnswer(same, resource.id(), other.name()).stream())
              .filter(answer -> answer.result.risePerMinute() > 0)
              .forEach(found::add);
        }
      }
    }
    return found;
  }

  private Optional<Answer> findAnswer(CheckConfig check, String primitive, String node) {
    return answers.stream()
        .filter(answer -> answer.result.appliesTo(check.name(), primitive, node))
        .reduce((earlier, later) -> later);
  }
}
