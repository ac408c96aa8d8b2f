package dev.drover.cli.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.starter.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a simulated follower reports no blocks after it has died unnoticed. */
class DeadFollowerTest {
  @Test
  void signerWaitsUntilTheFollowerRunsAgain(@TempDir Path folder) throws IOException {
    Files.copy(Path.of("scenarios/validator-pair/cluster.yaml"), folder.resolve("cluster.yaml"));
    String scenario =
        """
        scenario: dead-follower
        cluster: cluster.yaml
        always: [{never-signed-twice: peerservice}]
        steps:
          - when: [{time-passes: 60s}]
          - when: [{dies: {resource: ctzservice, on: pcmk2}}]
          - when: [{loses-power: pcmk1}, {time-passes: 2min}]
            then: [{runs: peerservice, on: pcmk2}]
        """;
    Path file = Files.writeString(folder.resolve("dead-follower.yaml"), scenario);

    assertThat(CommandResult.run("test", file).expect(0)).contains("1 scenario passed");
  }
}
