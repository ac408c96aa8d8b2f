package dev.drover.cli.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.levels.TestLevel;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the overview's rows with what happens to simulated daemons. */
@Tag(TestLevel.SWEEPS)
class ServiceRowTest extends FiveServiceCluster {
  /** Lets time pass, so that a later change has a later time, and returns the present second. */
  private Instant later() throws Exception {
    pause(Duration.ofSeconds(5));
    return cluster.now().truncatedTo(ChronoUnit.SECONDS);
  }

  @Test
  void rowsFollowAFailover() throws Exception {
    assertThat(ServiceRow.allOf(StatusDocument.read(readStatus())))
        .allMatch(row -> row.state() == ServiceState.RUNNING && row.place().equals("node1"))
        .extracting(ServiceRow::id)
        .isEqualTo(SERVICES);
    assertThat(rowOf("shop").failover())
        .isEqualTo(new Badge(Tone.WARNING, "yes, but it has never run on node2"));

    Instant loss = later();
    loseNodeWithoutFencing();
    ServiceRow lost = rowOf("shop");
    assertThat(lost.state()).isEqualTo(ServiceState.UNKNOWN);
    assertThat(lost.place()).isEqualTo("node1 (last seen)");
    assertThat(lost.changed()).isBetween(loss, loss.plusSeconds(10));
    assertThat(lost.failover().text()).isEqualTo("not now");

    Instant repair = later();
    repairFencing();
    assertThat(rowOf("shop").place()).isEqualTo("node2");
    assertThat(rowOf("shop").changed()).isBetween(repair, cluster.now());
    cluster.waitUntil("the risk is known", () -> rowOf("shop").failover().text().startsWith("no:"));
  }

  @Test
  void lastChangeIsAStartOrStopAndNoCleanup() throws Exception {
    Instant start = rowOf("mail").changed();
    assertThat(start).isNotNull();
    Instant cleanup = later();
    run("resource refresh mail");
    later();
    assertThat(rowOf("mail").changed()).isEqualTo(start);

    Files.delete(folder.resolve("services/web.node1"));
    pause(Duration.ofSeconds(15));
    assertThat(rowOf("shop").changed()).isAfterOrEqualTo(cleanup);
    assertThat(rowOf("mail").changed()).isEqualTo(start);

    Instant stop = later();
    run("resource disable mail --wait=1min");
    assertThat(rowOf("mail").state()).isEqualTo(ServiceState.DISABLED);
    assertThat(rowOf("mail").changed()).isBetween(stop, cluster.now());

    // The cluster forgets the stop, and the start before it is not the last change.
    run("resource refresh mail");
    later();
    assertThat(rowOf("mail").changed()).isNull();
  }

  @Test
  void leaderOfTheLastReleaseGivesRowsWithoutTimes() throws Exception {
    String status = readStatus().replace("\"serviceChanges\"", "\"unknownField\"");
    assertThat(ServiceRow.allOf(StatusDocument.read(status)))
        .hasSameSizeAs(SERVICES)
        .allMatch(row -> row.state() == ServiceState.RUNNING && row.changed() == null);
  }
}
