package dev.drover.cli.starter;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that each starter soon retries a service whose start on the last node has failed. */
class StarterRetriesTest {
  private static final String FEATURE =
      """
      Feature: A short fault during a failover
        Scenario: The first start on the backup fails
          Given the cluster in "cluster.yaml"
          And after every step, "NAME" was never active twice
          When attribute "master-db" of node "a" is set to "1001"
          And attribute "master-db" of node "b" is set to "1000"
          And 10 minutes pass
          Then "NAME" runs on "a"
          When the start of "NAME" fails on "b"
          And node "a" loses power
          And 10 minutes pass
          Then "NAME" runs on "b"
      """;

  private static final String DATABASE =
      """
      Feature: A database that fails to start
        Scenario: The only instance is retried
          Given the cluster in "cluster.yaml"
          When node "a" loses power
          And the start of "db" fails on "b"
          And the monitor of "db" fails on "b"
          And 1 minute passes
          Then "db" runs on "b"

        Scenario: A standby beside a running instance waits for a cleanup
          Given the cluster in "cluster.yaml"
          When the start of "db" fails on "b"
          And the monitor of "db" fails on "b"
          And 10 minutes pass
          Then "db" does not run on "b"
      """;

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({
    "service --unit gitea --address 192.0.2.10/24, gitea",
    "icon" + ValidatorOptions.ICON + ", validator",
    "ethereum" + ValidatorOptions.ETHEREUM + ", validator",
    "postgresql --major-version 15 --replication synchronous --address 192.0.2.10/24, address"
  })
  void failedStartIsRetried(String kind, String resource) throws IOException {
    assertPasses(kind, FEATURE.replace("NAME", resource));
  }

  @Test
  void databaseIsRetriedOnlyIfNoInstanceRuns() throws IOException {
    assertPasses(
        "postgresql --major-version 15 --replication synchronous --address 192.0.2.10/24",
        DATABASE);
  }

  private void assertPasses(String kind, String feature) throws IOException {
    String pair = " --node a,b --ipmi a=admin@192.0.2.201 --ipmi b=admin@192.0.2.202";
    // This machine may have only some of the agents.
    CommandResult.run("config init " + kind + pair, "--force", "--output-dir", folder).expect(0);
    CommandResult.run("test", Files.writeString(folder.resolve("retry.feature"), feature))
        .expect(0);
  }
}
