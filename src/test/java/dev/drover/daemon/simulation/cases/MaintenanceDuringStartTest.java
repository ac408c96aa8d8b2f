package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.GivenFile;
import dev.drover.daemon.simulation.Operator;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.levels.TestLevel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Ends a maintenance while one instance of a service with role commands is in a slow start. */
@Tag(TestLevel.SWEEPS)
class MaintenanceDuringStartTest {
  private static final String FILE =
      "src/test/simulation/validators/unprotected/role-commands.yaml";
  private static final Duration PAUSE = Duration.ofSeconds(10);

  @ParameterizedTest
  @ValueSource(strings = {"maintenance: true", "is-managed: false"})
  void promotionWaitsForAnInstanceThatPeopleMayHavePromoted(String option) throws IOException {
    // The simulated fence agent has no address.
    String configuration = Files.readString(Path.of(FILE)).replaceAll(", ip: [0-9.]+", "");
    try (ScriptedCluster cluster = new ScriptedCluster(Setup.of(1, GivenFile.at(FILE), Set.of()))) {
      cluster.boot("pcmk1", "pcmk2");
      cluster.apply(configuration);
      cluster.awaitCall("promote validator pcmk1");
      cluster.succeed("amend", Operator.nodeAttribute("pcmk2", "maintenance", "true"));
      cluster.runFor(PAUSE);
      cluster.machine("pcmk1").services.callTimes.put("start validator", Duration.ofSeconds(90));
      cluster.machine("pcmk1").services.kill("validator");
      cluster.runFor(PAUSE);

      cluster.apply(configuration.replace("promotable: true", "promotable: true, " + option));
      cluster.succeed("amend", Operator.nodeAttribute("pcmk2", "maintenance", "false"));
      cluster.runFor(PAUSE);
      cluster.apply(configuration);
      cluster.runFor(PAUSE);

      assertThat(cluster.countCalls("promote validator")).as(cluster::log).isEqualTo(1);
      cluster.runFor(Duration.ofSeconds(90));
      assertThat(cluster.countCalls("promote validator")).as(cluster::log).isEqualTo(2);
    }
  }
}
