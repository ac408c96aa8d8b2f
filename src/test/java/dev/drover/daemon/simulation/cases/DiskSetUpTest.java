package dev.drover.daemon.simulation.cases;

import static dev.drover.daemon.simulation.cases.IconPair.STARTER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.format.InputException;
import dev.drover.levels.TestLevel;
import dev.drover.model.fact.ExaminationKind;
import dev.drover.model.plan.ExaminationResult;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Lets a node find a set-up of a disk that loses data. */
@Tag(TestLevel.SWEEPS)
class DiskSetUpTest {
  private static final String FOUND = "a file has a dangerous line";

  private static CommandResponse preview(IconPair pair, String text) {
    return pair.cluster.send("config-plan", Map.of("name", "cluster.yaml", "text", text));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          FSTAB | disk-mounted-at-boot | ocf:heartbeat:Filesystem | device: /dev/sdb1, directory: /srv, fstype: ext4 | can be mounted at boot
          DRBD | drbd-without-fencing | ocf:linbit:drbd | drbd_resource: r0 | can be promoted although
          """)
  void newDiskIsRejectedAndAStoredOneIsAProblem(
      ExaminationKind kind, String id, String agent, String parameters, String problem)
      throws InputException {
    String disk =
        "  - {primitive: data, agent: '%s', parameters: {%s}}\n".formatted(agent, parameters);
    String withDisk = STARTER.text().replace("resources:\n", "resources:\n" + disk);
    try (IconPair pair = new IconPair(STARTER.text())) {
      assertThat(preview(pair, withDisk).succeeded()).isTrue();
      pair.examineWith(pair.backup, kind, ExaminationResult.ofNotices(List.of(FOUND)));

      CommandResponse addition = preview(pair, withDisk);
      assertThat(addition.succeeded()).isFalse();
      assertThat(addition.text().replaceAll("\\s+", " "))
          .contains("on " + pair.backup + ", " + FOUND);

      pair.apply(withDisk);
      pair.cluster.runFor(Duration.ofMinutes(1));
      assertThat(pair.status()).contains("data on " + pair.backup + " " + problem, FOUND);
      String changed = withDisk.replace(parameters, parameters + ", options: noatime");
      assertThat(preview(pair, changed).succeeded()).isTrue();

      String suppression = "options: {x-suppress-%s: It is another disk.}, ".formatted(id);
      pair.apply(withDisk.replace("primitive: data, ", "primitive: data, " + suppression));
      assertThat(pair.status()).doesNotContain(FOUND);
    }
  }
}
