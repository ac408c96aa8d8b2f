package dev.drover.cli.starter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.levels.TestLevel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the manual's commands for a database, an application, a proxy and a nightly job. */
@Tag(TestLevel.SWEEPS)
class ShopFromStartersTest {
  private static final String MEANING =
      """
      Feature: The services depend on each other as their options say
        Background:
          Given the cluster in "cluster.yaml"
          And before the cluster starts, the start of "db" sets "master-db" to "1000"
          Then "db" is promoted on "node1"
          And "db" was promoted before "app" was started
          And "db-address" was started before "app" was started
          And "db-address" was started before "nightly" was started
          And "db" does not run on "node3"

        Scenario: A failover of the database does not wait for the job
          When "db-clone" is switched over to "node2"
          Then "app" was stopped before "db" was demoted
          And "db-address" was started before "app" was started
          And "nightly" was not stopped

        Scenario: The application does not run without the database
          When nodes "node1" and "node2" go into standby
          Then "app" runs nowhere
          And "web-address" runs on "node3"
      """;

  @TempDir Path folder;

  @Test
  void oneCommandForEachServiceGivesAStrictCluster() throws IOException {
    Path file = folder.resolve("cluster.yaml");
    List<String> commands = commandsOfManual();
    assertThat(commands).hasSize(4);

    CommandResult.run(commands.get(0), "--output-dir", folder).expect(0);
    for (String command : commands.subList(1, commands.size())) {
      CommandResult.run(command.replace("--add cluster.yaml", ""), "--add", file).expect(0);
    }

    CommandResult.run("cluster verify --strict", file).expect(0);
    Files.writeString(folder.resolve("meaning.feature"), MEANING);
    CommandResult.run("test --strict", folder).expect(0);
    CommandResult.run(
            "explore --strict --max-downtime 10min --threads 1 --time-limit 1h",
            file,
            "--output-dir",
            folder.resolve("violations"))
        .expect(0);
  }

  private static List<String> commandsOfManual() throws IOException {
    String page = Files.readString(Path.of("docs/several-services.md")).replace("\\\n", "");
    return Pattern.compile("(?m)^drover (config init .*)")
        .matcher(page)
        .results()
        .map(found -> found.group(1))
        .toList();
  }
}
