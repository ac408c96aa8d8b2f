package dev.drover.simulator;

import dev.drover.cli.common.SchedulerLoader;
import dev.drover.controller.TransitionPlanner;
import dev.drover.format.InputException;
import dev.drover.scheduler.Scheduler;
import dev.drover.simulator.reader.ScenarioReader;
import dev.drover.simulator.scenario.Scenario;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Creates small validator pairs whose resource `signer` first signs on the node `a`, and simulates
 * them.
 */
public final class TestValidators {

  public static final Scheduler SCHEDULER = SchedulerLoader.create(Path.of("rules"));
  public static final TransitionPlanner PLANNER = SCHEDULER::decideWithAgentCalls;

  /** The ways in which the backup follows the chain. */
  public enum Form {
    CITIZEN(
        """
          - group: Peer
            members:
              - {primitive: address, agent: "systemd:address"}
              - {primitive: signer, agent: "systemd:signer", OPTIONS, CHECKS}
          - {primitive: citizen, agent: "systemd:citizen", CHECKS}
        constraints:
          - {colocate: citizen, with: Peer, score: -INFINITY, influence: false}
          - {order: [stop citizen, start Peer], symmetrical: false}
          - {order: [stop Peer, start citizen], symmetrical: false}
          - {locate: Peer, on: a, score: 50}
        """),
    ROLES(
        """
          - clone: signers
            options: {promotable: true}
            of: {primitive: signer, agent: "systemd:signer", OPTIONS, CHECKS, roles: {promote: p, demote: d, query: q}}
        constraints:
          - {locate: signers, on: a, score: 50, role: Promoted}
        """),
    FOLLOWERS(
        """
          - {primitive: signer, agent: "systemd:signer", OPTIONS, operations: {monitor: 10s}}
          - {clone: followers, of: {primitive: follower, agent: "systemd:follower", CHECKS}}
        constraints:
          - {colocate: signer, with: followers, score: INFINITY}
          - {locate: signer, on: a, score: 50}
        """);

    private final String resources;

    Form(String resources) {
      this.resources = resources;
    }

    /** Returns the cluster file. Times are in seconds, and the margin 0 turns the handover off. */
    public String file(int margin, int checkInterval) {
      String options = margin == 0 ? "" : "x-drover-handover-margin: " + margin + "s";
      String check = "command: newest-block, block-time: icon, interval: " + checkInterval + "s";
      return """
      nodes: [a, b]
      defaults: {resource: {resource-stickiness: 100}}
      resources:
        - {primitive: power, agent: "stonith:fence_ipmilan", parameters: {pcmk_host_list: a b}}
      """
          + resources
              .replace("OPTIONS", "options: {" + options + "}")
              .replace("CHECKS", "checks: {block: {" + check + "}}");
    }
  }

  private TestValidators() {}

  /** Reads a scenario in which the cluster starts, and then gets each list of events as a step. */
  public static Scenario scenario(String cluster, String... steps) throws InputException {
    String text =
        "scenario: s\ncluster:\n"
            + cluster.indent(2)
            + "always: [never-signed-twice: signer]\nsteps:\n  - step: start\n"
            + Stream.of(steps)
                .map(events -> "  - when: [" + events + "]\n")
                .collect(Collectors.joining());
    return ScenarioReader.read(text, "s.yaml", Path.of(""));
  }

  /** Simulates such a scenario, and returns its last step. */
  public static StepReport run(String cluster, String... steps) throws InputException {
    return ScenarioSimulator.run(PLANNER, scenario(cluster, steps)).get(steps.length);
  }
}
