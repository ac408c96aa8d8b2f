package dev.drover.rules.migration;

import static dev.drover.rules.migration.MigratedFolder.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.levels.TestLevel;
import dev.drover.rules.source.BuiltInRules;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Policies and copies can still read and conclude the state of a connection. */
@Tag(TestLevel.SWEEPS)
class ConnectionStateBridgeTest {
  private static final String IMPORTS =
      """
      import dev.drover.model.fact.*;
      import dev.drover.model.fact.RemoteConnectionState.State;

      """;

  @TempDir Path policy;

  private void writeRules(String rules) throws IOException {
    MigratedFolder.write(policy, Map.of("policy.yaml", "", "5-act/own.drl", IMPORTS + rules));
  }

  private String simulate(Path rules, String name) {
    return run("simulate", "--rules", rules.toString(), "scenarios/remote/" + name + ".xml");
  }

  @Test
  void policyReadsTheState() throws IOException {
    writeRules(
        """
        rule "A remote node is fenced whenever its connection has a state"
        when
          RemoteConnectionState($n : node, $state : state)
        then
          insertLogical(new Fence($n, "off", "it is " + $state, 0));
        end
        """);

    assertThat(simulate(policy, "host-lost-for-good")).contains("it is FAILED");
    assertThat(simulate(policy, "host-lost")).contains("it is RECONNECTING");
    assertThat(simulate(policy, "connection-down")).contains("it is UNKNOWN");
    assertThat(simulate(policy, "connection-moves")).doesNotContain("Fence");
  }

  @Test
  void copyOfThisReleaseGetsTheTranslation() {
    Map<String, String> files = BuiltInRules.read().textsByName();
    files.put(
        "5-act/own.drl", IMPORTS + "rule \"Own\"\nwhen\n  RemoteConnectionState()\nthen\nend\n");

    assertThat(MigratedFolder.migrate(files).rules().entries())
        .containsKey("5-act/retired-connection-states.drl");
  }

  @Test
  void earlierCopyFencesOnlyANodeThatIsCutOff() throws IOException {
    Path copy = MigratedFolder.write(policy, new FirstReleaseCopy().files());

    assertThat(simulate(copy, "host-lost-for-good")).contains("Fence (reboot) far");
    assertThat(simulate(copy, "host-lost")).doesNotContain("Fence (reboot) far");
  }

  @Test
  void policyConcludesThatAConnectionHasFailed() throws IOException {
    writeRules(
        """
        rule "A connection is never taken over from an unclean member"
        when
          Unclean($host : node)
          Active(node == $host, $c : resource)
          RemoteConnection(resource == $c, $n : node)
        then
          insertLogical(new RemoteConnectionState($n, $c, State.FAILED));
        end
        """);

    assertThat(simulate(policy, "host-lost")).contains("Fence (reboot) far");
  }
}
