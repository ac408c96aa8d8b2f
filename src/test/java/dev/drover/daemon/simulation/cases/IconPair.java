package dev.drover.daemon.simulation.cases;

import dev.drover.daemon.simulation.GivenFile;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.SimulatedDatabase;
import dev.drover.format.InputException;
import dev.drover.model.fact.ExaminationKind;
import dev.drover.model.plan.ExaminationResult;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.OperatorRequest;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The starter for ICON in the simulated cluster, which checks the votes of its clients. */
final class IconPair implements AutoCloseable {
  static final GivenFile STARTER = GivenFile.at("src/test/simulation/validators/quick-start.yaml");
  static final String READY = "Every service can fail over";

  final ScriptedCluster cluster;
  final String active;
  final String backup;

  /** Starts the pair with a variant of the starter, and lets its validator sign for a while. */
  IconPair(String text) throws InputException {
    cluster = new ScriptedCluster(Setup.of(1, STARTER.withText(text), Set.of()));
    cluster.simulation.monitorsReadiness = true;
    cluster.boot("pcmk1", "pcmk2");
    cluster.awaitLeader();
    apply(text);
    cluster.await("a node signs", () -> signs("pcmk1") || signs("pcmk2"));
    active = signs("pcmk1") ? "pcmk1" : "pcmk2";
    backup = signs("pcmk1") ? "pcmk2" : "pcmk1";
    cluster.runFor(Duration.ofSeconds(30));
  }

  /** The simulated fence agent lacks the parameters of a real one. */
  void apply(String text) {
    cluster.succeed("config-apply", Map.of("name", "cluster.yaml", "text", text, "force", "yes"));
  }

  boolean signs(String node) {
    return cluster.machine(node).signer.canSign();
  }

  SimulatedDatabase databaseOn(String node) {
    return cluster.machine(node).database;
  }

  /** Gives one kind of examination a result on a node; null lets it hang. */
  void examineWith(String node, ExaminationKind kind, @Nullable ExaminationResult result) {
    cluster.machine(node).examinations.results =
        each -> each.subject().kind() == kind ? result : ExaminationResult.PASSED;
    cluster.runFor(Duration.ofMinutes(3));
  }

  CommandResponse switchOver() {
    OperatorRequest.Encoded request =
        new OperatorRequest.BeginSwitchover("validator", null, Duration.ofMinutes(3), false, false)
            .encode();
    return cluster.send(request.verb(), request.arguments().values());
  }

  String status() {
    return cluster.status().replaceAll("\\s+", " ");
  }

  @Override
  public void close() {
    cluster.close();
  }
}
