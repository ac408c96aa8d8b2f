package dev.drover.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.format.InputException;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.GuardedResources;
import dev.drover.scheduler.Scheduler;
import dev.drover.simulator.ScenarioSimulator;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.reader.ScenarioReader;
import dev.drover.state.ConfigurationOverride;
import dev.drover.state.ConfigurationOverride.Overrides;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * The built-in rules leave healthy services alone while a policy fails closed. It fails once the
 * node {@code a} reports the attribute {@code failed}, and until then lets {@code web} run there.
 */
class PolicyGuardTest {
  private static final Scheduler SCHEDULER = ShippedRules.scheduler(ShippedRules.rules());

  @Test
  void primaryKeepsItsRoleBesideAnInstanceWithAHigherScore() throws InputException {
    assertHolds(
        """
        scenario: primary
        about: The other instance could not be promoted.
        cluster:
          options: {fencing-enabled: false}
          nodes: [a, b]
          resources:
            - clone: db
              options: {promotable: true}
              of: {primitive: engine, agent: "ocf:pacemaker:Stateful"}
        steps:
          - when:
              - reports: {node: a, name: master-engine, value: 5}
              - reports: {node: b, name: master-engine, value: 10}
            then: [{runs: db, on: b, role: Promoted}]
          - when:
              - reports: {node: a, name: failed, value: 1}
              - reports: {node: a, name: master-engine, value: 20}
            then: [{happens: nothing}, {runs: db, on: b, role: Promoted}]
        """);
  }

  @Test
  void serviceKeepsANodeThatOnlyThePolicyHasAllowed() throws InputException {
    assertHolds(
        """
        scenario: opt-in
        about: The service could start nowhere else.
        cluster:
          options: {fencing-enabled: false, symmetric-cluster: false}
          nodes: [a, b]
          resources: [{primitive: web, agent: "ocf:pacemaker:Dummy"}]
        steps:
          - then: [{runs: web, on: a}]
          - when: [{reports: {node: a, name: failed, value: 1}}]
            then: [{happens: nothing}, {runs: web, on: a}]
          - when: [{standby: a}]
            then: [{stopped: web}]
        """);
  }

  private static void assertHolds(String scenario) throws InputException {
    List<StepReport> steps =
        ScenarioSimulator.run(
            (state, now) -> SCHEDULER.decideWithAgentCalls(underPolicy(state), now),
            ScenarioReader.read(scenario, "guard.yaml", Path.of("")));

    assertThat(steps)
        .allSatisfy(step -> assertThat(step.holds()).as("%s", step.expectationResults()).isTrue());
  }

  private static ClusterState underPolicy(ClusterState state) {
    if (state.status().nodes().stream().anyMatch(node -> node.attributes().containsKey("failed"))) {
      return state.withMemory(state.status().memory().withGuarded(GuardedResources.ALL));
    }
    var permission =
        new ConfigurationOverride(ConfigurationOverride.Kind.LOCATION, "web", "a", "10");
    return new ClusterState(
        new Overrides(List.of(permission)).apply(state.configuration()), state.status());
  }
}
