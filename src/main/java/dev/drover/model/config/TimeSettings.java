package dev.drover.model.config;

import dev.drover.model.DurationParser;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Summarizes settings whose effect changes as time passes.
 *
 * @param dateTests the conditions of settings and locations on the date or the time of day
 * @param readsBlockTime whether a setting or a constraint depends on the attribute {@code
 *     block-time}
 * @param failureTimeouts the failure timeouts of all resources
 */
public record TimeSettings(
    List<ConditionExpression> dateTests, boolean readsBlockTime, Set<Duration> failureTimeouts) {

  public static TimeSettings of(Configuration configuration) {
    List<SettingSet> sets = settingSetsOf(configuration);
    List<LocationConstraint.LocationRule> rules =
        configuration.locations().stream().flatMap(location -> location.rules().stream()).toList();
    List<ConditionExpression> tests =
        Stream.concat(
                sets.stream().flatMap(set -> Stream.ofNullable(set.condition())),
                rules.stream().map(LocationConstraint.LocationRule::condition))
            .flatMap(TimeSettings::testsIn)
            .toList();
    Stream<String> attributes =
        Stream.of(
                tests.stream()
                    .filter(ConditionExpression.AttributeTest.class::isInstance)
                    .map(test -> ((ConditionExpression.AttributeTest) test).attribute()),
                rules.stream().flatMap(rule -> Stream.ofNullable(rule.scoreAttribute())),
                configuration.colocations().stream()
                    .flatMap(colocation -> Stream.ofNullable(colocation.nodeAttribute())))
            .flatMap(Function.identity());
    return new TimeSettings(
        tests.stream().filter(ConditionExpression.DateTest.class::isInstance).distinct().toList(),
        attributes.anyMatch(CheckConfig.BLOCK_TIME::equals),
        sets.stream()
            .flatMap(set -> Stream.ofNullable(set.values().get("failure-timeout")))
            .flatMap(text -> DurationParser.parse(text).stream())
            .collect(Collectors.toSet()));
  }

  private static List<SettingSet> settingSetsOf(Configuration configuration) {
    List<SettingSet> sets = new ArrayList<>(configuration.options());
    sets.addAll(configuration.resourceDefaults());
    sets.addAll(configuration.operationDefaults());
    for (NodeConfig node : configuration.nodes()) {
      sets.addAll(node.attributes());
      sets.addAll(node.utilization());
    }
    for (ResourceConfig resource : configuration.allResources().toList()) {
      sets.addAll(resource.meta());
      sets.addAll(resource.parameters());
      sets.addAll(resource.utilization());
      for (ResourceConfig.OperationConfig operation : resource.operations()) {
        sets.addAll(operation.meta());
        sets.addAll(operation.parameters());
      }
    }
    return sets;
  }

  private static Stream<ConditionExpression> testsIn(ConditionExpression condition) {
    if (condition instanceof ConditionExpression.All all) {
      return all.parts().stream().flatMap(TimeSettings::testsIn);
    }
    if (condition instanceof ConditionExpression.Any any) {
      return any.parts().stream().flatMap(TimeSettings::testsIn);
    }
    return Stream.of(condition);
  }
}
