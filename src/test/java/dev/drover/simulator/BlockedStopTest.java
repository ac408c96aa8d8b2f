package dev.drover.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.common.SchedulerLoader;
import dev.drover.format.InputException;
import dev.drover.model.Role;
import dev.drover.scheduler.Scheduler;
import dev.drover.simulator.reader.ScenarioReader;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests what happens below a service whose stop has failed while fencing is disabled. */
class BlockedStopTest {
  private static final Scheduler SCHEDULER = SchedulerLoader.create(Path.of("rules"));

  private static final String SCENARIO =
      """
      scenario: test
      cluster:
        options: {fencing-enabled: false}
        nodes: [a, b]
        resources:
          - clone: disks
            options: {promotable: true, notify: true}
            of:
              primitive: disk
              agent: ocf:test:disk
              operations:
                - {operation: monitor, interval: 10s, enabled: false}
                - {operation: monitor, interval: 11s, role: Promoted, enabled: false}
          - {primitive: mount, agent: "ocf:test:mount"}
          - group: site
            members:
              - {primitive: web, agent: "systemd:web"}
              - {primitive: address, agent: "ocf:test:address"}
          - {primitive: other, agent: "systemd:other"}
        constraints:
          - {locate: other, on: a, score: 50}
          - {colocate: mount, with: disks, with-role: Promoted, score: INFINITY}
          - {order: [promote disks, start mount]}
          - {colocate: site, with: mount, score: INFINITY}
          - {order: [mount, site]}
      start: online
      steps:
        - when: {agent-sets: {resource: disk, operation: start, name: master-disk, value: 100}}
          then: {runs: mount, on: a}
        - when: [{fails: {resource: %s, operation: stop, on: a}}, {standby: a}]
          then: {safety: strict}
      """;

  private static StepReport failStop(String resource) throws InputException {
    return run(SCENARIO.formatted(resource));
  }

  private static StepReport run(String scenario) throws InputException {
    List<StepReport> steps =
        ScenarioSimulator.run(
            SCHEDULER::decideWithAgentCalls, ScenarioReader.read(scenario, "test", Path.of("")));
    assertThat(steps.get(0).holds()).isTrue();
    return steps.get(1);
  }

  @Test
  void blockedGroupKeepsEverythingBelowItRunning() throws InputException {
    StepReport step = failStop("address");

    assertThat(step.servicesAfter().get("a"))
        .containsOnlyKeys("disk", "mount", "web", "address")
        .containsEntry("disk", Role.PROMOTED);
    assertThat(step.servicesAfter().get("b"))
        .containsOnlyKeys("disk", "other")
        .doesNotContainEntry("disk", Role.PROMOTED);
    assertThat(step.holds()).isTrue();
  }

  @Test
  void blockedPrimitiveKeepsAChainOfOrdersRunning() throws InputException {
    StepReport step =
        run(
            SCENARIO
                .formatted("other")
                .replace(
                    "- {order: [mount, site]}",
                    "- {order: [mount, web]}\n    - {order: [web, other]}"));

    assertThat(step.servicesAfter().get("a")).containsKeys("mount", "web", "other");
    assertThat(step.holds()).isTrue();
  }

  @Test
  void nothingIsStoppedOrDemotedUnderneathABlockedResource() throws InputException {
    for (String blocked : List.of("mount", "web")) {
      StepReport step = failStop(blocked);

      assertThat(step.servicesAfter().get("a"))
          .containsKey("mount")
          .containsEntry("disk", Role.PROMOTED);
      assertThat(step.holds()).isTrue();
    }
  }

  /** Pacemaker plans this too. */
  @Test
  void stopUnderneathFailsOnlyStrictSafety() throws InputException {
    StepReport step =
        run(
            SCENARIO.replace(
                "{fails: {resource: %s, operation: stop, on: a}}, {standby: a}",
                "{resource-options: {resource: other, values: {is-managed: false}}},"
                    + " {add-constraint: {order: [mount, other]}},"
                    + " {resource-options: {resource: mount, values: {target-role: Stopped}}}"));

    assertThat(step.violations()).isEmpty();
    assertThat(step.expectationResults().get(0).actual())
        .startsWith("stop mount on a")
        .endsWith("although other must stop first and still runs on a");
  }

  @Test
  void blockedInstanceIsOwedNoNotification() throws InputException {
    StepReport step = failStop("disk");

    assertThat(step.servicesAfter().get("a")).containsKey("disk");
    assertThat(step.servicesAfter().get("b")).containsEntry("disk", Role.PROMOTED);
    assertThat(step.holds()).isTrue();
  }
}
