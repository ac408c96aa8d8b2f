package dev.drover.cli.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.CommandCluster;
import dev.drover.daemon.simulation.SimulatedMachine;
import dev.drover.daemon.simulation.SimulatedServices.State;
import dev.drover.model.fact.ExaminationKind;
import dev.drover.model.plan.ExaminationResult;
import dev.drover.model.plan.ExaminationResult.Defect;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Simulated daemons with a promotable clone, which is promoted on n1, and with its address. */
final class DatabaseCluster implements AutoCloseable {
  private static final String FILE =
      """
      cluster: ring
      defaults: {resource: {resource-stickiness: 10}}
      nodes: [%1$s]
      resources:
        - clone: db-clone
          options: {promotable: true, notify: true, clone-max: %2$d}
          of:
            primitive: db
            agent: "ocf:test:db"
            parameters: {password: hunter22}
            options: {x-drover-examine: always}
            operations:
              - {operation: monitor, interval: 3s, role: Promoted, on-fail: demote}
              - {operation: monitor, interval: 4s, role: Unpromoted}
              - {operation: demote, timeout: 1h}
        - {primitive: address, agent: "ocf:test:address", operations: {monitor: 10s}}
        - {primitive: power, agent: "stonith:fence_simulated", parameters: {pcmk_host_list: "%1$s"}}
      constraints:
        - {colocate: address, with: db-clone, with-role: Promoted, score: INFINITY}
        - {order: [promote db-clone, start address]}
        - {locate: db-clone, role: Promoted, on: n1, score: 5}
        - {locate: db-clone, on: n2, score: 1}
      """;

  final CommandCluster commands;

  DatabaseCluster(Path folder, String nodes, int instances) throws Exception {
    Path file = Files.writeString(folder.resolve("cluster.yaml"), FILE.formatted(nodes, instances));
    commands = CommandCluster.withSimulatedAgents(file.toString(), folder);
    commands.simulation().monitorsReadiness = true;
    commands.start();
    expect(0, "config apply --force --wait=3min " + file);
    expect(0, "resource switchover db-clone n1");
    pause(15);
    calls().clear();
  }

  SimulatedMachine machine(String node) {
    return commands.simulation().machine(node);
  }

  State state(String node) {
    return machine(node).services.state("db");
  }

  /** Returns the calls of agents that have changed a service, such as {@code stop db n1}. */
  List<String> calls() {
    return commands.simulation().agentCalls;
  }

  /** Lets {@code validate-all} on a node find defects while its instance has a role. */
  void report(String node, String role, Defect... defects) {
    machine(node).examinations.results =
        examination ->
            examination.subject().kind() == ExaminationKind.VALIDATION
                    && role.equals(examination.options().get("drover-examination"))
                ? ExaminationResult.of(List.of(defects))
                : ExaminationResult.PASSED;
  }

  /** Sets the private attribute with the progress of an instance, as its agent would. */
  void setProgress(String node, String text) {
    machine(node)
        .process()
        .toolHandler
        .handleRequest(
            Map.of(
                "do",
                "set",
                "scope",
                "transient",
                "private",
                "yes",
                "name",
                "progress-db",
                "value",
                text),
            response -> assertThat(response.exitCode()).as(response.toString()).isZero());
  }

  void pause(int seconds) throws InterruptedIOException {
    commands.access().timer().pause(Duration.ofSeconds(seconds));
  }

  /** Runs a command, checks its exit code and parts of its output, and returns that in one line. */
  String expect(int exitCode, String command, String... parts) {
    String output = run(command);
    assertThat(output).as(command).startsWith(exitCode + " ");
    List.of(parts).forEach(part -> assertThat(output).as(command).contains(part));
    return output;
  }

  String run(String command) {
    return commands.run("ann", List.of(command.split(" "))).replaceAll("\\s+", " ");
  }

  @Override
  public void close() {
    commands.close();
    assertThat(commands.unexpectedErrors()).isEmpty();
  }
}
