package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.change.ClusterSession;
import dev.drover.change.ClusterStore;
import dev.drover.change.ConfigurationChange;
import dev.drover.change.ConfigurationChange.Mode;
import dev.drover.change.LocationChange;
import dev.drover.change.NodeMode;
import dev.drover.change.NodeModeChange;
import dev.drover.daemon.simulation.Operator;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.levels.TestLevel;
import dev.drover.model.Score;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.LocationRequest;
import dev.drover.protocol.OperatorRequest;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Shows that a command is one log entry. */
@Tag(TestLevel.SWEEPS)
class CombinedChangesTest {

  private final ScriptedCluster cluster = ScriptedCluster.started(3);

  @AfterEach
  void stop() {
    cluster.close();
  }

  private ClusterStore open(boolean isMemberUnknown) {
    if (isMemberUnknown) {
      // The new daemons have never heard the release of n3, and assume a supported one.
      cluster.shutDown("n3");
      cluster.restart("n1");
      cluster.restart("n2");
      cluster.awaitLeader();
      cluster.runFor(Duration.ofSeconds(5));
    }
    ClusterSession session =
        new ClusterSession() {
          @Override
          public CommandResponse send(OperatorRequest request) {
            return cluster.send(request.encode().verb(), request.encode().arguments().values());
          }

          @Override
          public void close() {}
        };
    return new ClusterStore(cluster.machine("n1").site, session, true);
  }

  private long countEntries(String event) {
    return cluster
        .events()
        .lines()
        .dropWhile(line -> !line.contains("`standby` of"))
        .filter(Pattern.compile(event).asPredicate())
        .map(line -> line.substring(0, line.indexOf(' ')))
        .distinct()
        .count();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void changeTakesOneEntry(boolean isMemberUnknown) throws Exception {
    ClusterStore store = open(isMemberUnknown);
    NodeModeChange standby = new NodeModeChange(NodeMode.STANDBY, true, List.of("n2", "n3"));
    standby.send(store, Mode.PLAIN);
    store.read();
    assertThat(store.overrides()).hasSize(2);
    assertThat(countEntries("`standby` of n. is `on`")).isOne();

    // As an edit, it moves the attributes into the file.
    assertThat(new ConfigurationChange(store, Mode.PLAIN).run(standby).isApplied()).isTrue();
    assertThat(store.read().text()).contains("standby");
    assertThat(store.overrides()).isEmpty();
    assertThat(countEntries("changed the configuration|no longer overridden")).isOne();
  }

  @Test
  void oneInvalidPartRejectsAll() {
    Map<String, String> standby = new HashMap<>(Operator.nodeAttribute("n2", "standby", "on"));
    standby.put("others", "n9");
    assertThat(cluster.send("amend", standby).text()).contains("n9");
    assertThat(cluster.events()).doesNotContain("standby");

    Map<String, String> file =
        Map.of(
            "name",
            "c.yaml",
            "text",
            cluster.configuration(),
            "removed",
            "CLUSTER_OPTION\t\tfencing-enabled");
    assertThat(cluster.send("config-apply-states", file).text()).contains("role `administer`");
  }

  @Test
  void moveHasItsEffectAndFindings() throws Exception {
    var move = new LocationChange(new LocationRequest("web", "n2", Score.INFINITY, null, null));
    var result = move.send(open(false), new Mode(false, false, true));
    assertThat(result.preview().disturbed()).contains("web");
    assertThat(result.preview().warnings()).anyMatch(line -> line.contains("move-not-cleared"));
    cluster.awaitRunning("web", "n2");
  }
}
