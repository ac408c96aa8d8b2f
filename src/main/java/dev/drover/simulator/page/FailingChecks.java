package dev.drover.simulator.page;

import dev.drover.executor.check.CheckReading;
import dev.drover.model.Role;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.SettingSet;
import dev.drover.simulator.scenario.ScenarioEvent.CheckReturns;
import java.util.ArrayList;
import java.util.List;

/** Follows the results that a scenario gives to the health checks of one service. */
final class FailingChecks {
  private final String service;
  private final List<CheckReturns> results = new ArrayList<>();

  FailingChecks(String service) {
    this.service = service;
  }

  void add(CheckReturns result) {
    results.add(result);
  }

  /** Whether a check of the service's role fails on a node, even if the cluster tolerates that. */
  boolean failsOn(String node, Role role, Configuration configuration) {
    return !results.isEmpty()
        && configuration.findResource(service).stream()
            .flatMap(resource -> CheckConfig.in(SettingSet.combine(resource.meta())).stream())
            .anyMatch(check -> check.appliesTo(role == Role.PROMOTED) && fails(check, node));
  }

  private boolean fails(CheckConfig check, String node) {
    return results.stream()
        .filter(result -> result.appliesTo(check.name(), service, node))
        .reduce((earlier, later) -> later)
        .filter(
            last ->
                last.value() == null
                    ? last.fails()
                    : CheckReading.ofValue(check, last.value()).problem() != null)
        .isPresent();
  }
}
