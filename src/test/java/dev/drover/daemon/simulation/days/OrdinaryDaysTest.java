package dev.drover.daemon.simulation.days;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.daemon.simulation.Step;
import dev.drover.daemon.simulation.Story;
import dev.drover.daemon.simulation.Violation.Guarantee;
import dev.drover.levels.TestLevel;
import dev.drover.policy.Sweeps;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs each ordinary event in each shipped cluster, and a fixed sample of the pairs. */
@Execution(ExecutionMode.CONCURRENT)
class OrdinaryDaysTest {
  private static final String SAMPLE = "1/400";

  /** Scenarios interrupt the transitions of this file. It is no example for operators. */
  private static final String FIXTURE = "scenarios/interruptions/cluster.yaml";

  /** These differ little from other databases and validators, so they run only each night. */
  private static final Set<ShippedCluster> VARIANTS =
      Set.of(
          ShippedCluster.REDIS,
          ShippedCluster.MARIADB,
          ShippedCluster.HANDOVER,
          ShippedCluster.README);

  static Stream<ShippedCluster> clusters() {
    return Stream.of(ShippedCluster.values())
        .filter(cluster -> Sweeps.IS_EXHAUSTIVE || !VARIANTS.contains(cluster));
  }

  @ParameterizedTest
  @MethodSource("clusters")
  @Tag(TestLevel.SWEEPS)
  void serviceNeverRunsTwiceIsLeftAloneAndRecovers(ShippedCluster cluster) {
    StringWriter output = new StringWriter();

    // This test ends the build, when JUnit's other thread may only be waiting for it.
    int exitCode =
        DaySearch.commandLine()
            .setOut(new PrintWriter(output))
            .execute("--threads=2", "--cluster=" + Step.word(cluster), "--part=" + SAMPLE);

    assertEquals(0, exitCode, output::toString);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        // The daemon ends while systemd starts the validator.
        "unprotected-unit:move+1+daemon-crash-backup",
        // The result of a start cannot be stored.
        "unprotected-unit:power-loss-active+6+full-disk-backup",
        // The daemon ends during a role command.
        "unprotected-roles:move+1+daemon-crash-backup",
        // The vote of a member whose disk was full is needed at once.
        "witnessed-pair:full-disk-backup+48+full-disk-active",
        // A reboot in maintenance ends the service without a stop.
        "unprotected-unit:maintenance-active+3+reboot-active",
        // A machine reboots while it has no daemon.
        "unprotected-pair:daemon-crash-active+3+reboot-active",
        // The target of a move enters maintenance halfway.
        "no-lagging-backup:move+3+maintenance-backup",
        // The devices become slow during a fencing.
        "unprotected-unit:cable-active+1+slow-devices",
        // The target of a move is lost, and cannot be fenced.
        "unprotected-pair:move+1+blackout-backup",
        // A quick restart begins the startup time of the checks again.
        "no-lagging-backup:power-loss-backup+14+lost-database-active",
        // So does the end of a maintenance.
        "no-lagging-backup:maintenance-active+3+hang-active",
        // The startup time doubles after a start in which the check never passed.
        "quick-start:lost-database-active+48+lost-database-active",
        // The peer loses its database while the citizen is stopped after failures.
        "no-lagging-backup:bystander-cannot-start+48+lost-database-active",
        "no-lagging-backup:bystander-crashes-twice+24+lost-database-active",
        // The spare's maintenance ends during the slow start of the other instance.
        "unprotected-roles:maintenance-backup+3+crash-and-slow-start",
        // The signer exits while it is demoted.
        "unprotected-roles:reboot-active+1+crash-and-slow-start",
        // The preferred node returns while its data directory is full.
        "quarantine:full-disk-active+3+standby-active",
        // The proxy exits while its daemon restarts.
        "haproxy:upgrade-active+3+crash-and-slow-start",
        // The proxy exits on the node to which an operator has moved the address.
        "haproxy:move+3+crash-and-slow-start",
        // Only the active member of a split pair notices that the devices were silent.
        "drbd:split+6+switch-5s",
        // The signer is moved to a node whose follower cannot start.
        "validator-pair:bystander-cannot-start+3+move",
        // The follower fails while a switchover waits for its next block.
        "witnessed-pair:lagging-backup+24+switchover-to-broken-backup",
        // The healthy service moves, so that another one of equal priority has a node.
        "failover-reserve:standby-active+1+bystander-cannot-start",
        // The only voter loses its own network.
        "haproxy:full-disk-active+24+switch-20s"
      })
  void dayThatOnceFailedPasses(String day) {
    assertEquals(Optional.empty(), DayPlan.parse(day).story(0).run(line -> {}));
  }

  @ParameterizedTest
  @CsvSource({
    "LEFT_ALONE, 25s fence host",
    "RECOVERS, 25s device-hangs host for 90s;25s power-loss host for 90s"
  })
  void harmThatNoOrdinaryEventExplainsIsAViolation(Guarantee guarantee, String steps) {
    Story story =
        Story.parse("seed 1, file scenarios/postgresql/cluster.yaml\n" + steps.replace(';', '\n'));

    assertEquals(Optional.of(guarantee), story.run(line -> {}).map(found -> found.guarantee));
  }

  @Test
  void moveThatDoesNotLetBothServicesRunIsAViolation() {
    Story day = DayPlan.parse("failover-reserve:standby-active+1+bystander-cannot-start").story(0);
    Story story = Story.parse(day.toString().strip() + "\n26s agent-fails fir start:db for 45s");

    assertThat(story.run(line -> {}).orElseThrow())
        .hasMessageContaining("stopped for db, but they do not both run");
  }

  @Test
  void everyShippedFileHasItsDays() throws IOException {
    List<String> listed = Stream.of(ShippedCluster.values()).map(cluster -> cluster.path).toList();
    for (String folder : List.of("scenarios", "docs/policies")) {
      try (Stream<Path> files = Files.walk(Path.of(folder))) {
        assertThat(files.filter(file -> file.endsWith("cluster.yaml")).map(Path::toString))
            .isNotEmpty()
            .allMatch(file -> listed.contains(file) || file.equals(FIXTURE));
      }
    }
  }

  @Test
  void dayIsReadAsItIsWritten() {
    for (DayPlan day : DayPlan.pairs(ShippedCluster.WITNESSED_PAIR, 0)) {
      assertEquals(day, DayPlan.parse(day.toString()));
      assertEquals(day.story(0), Story.parse(day.story(0).toString()));
    }
  }
}
