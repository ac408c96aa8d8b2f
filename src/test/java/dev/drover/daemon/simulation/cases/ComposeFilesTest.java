package dev.drover.daemon.simulation.cases;

import static dev.drover.daemon.simulation.cases.IconPair.READY;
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
import org.junit.jupiter.api.Test;

/** Lets the nodes find lines in Compose files that a new resource may not have. */
@Tag(TestLevel.SWEEPS)
class ComposeFilesTest {
  private static final String POLICY = "the service `node` has `restart: always`";
  private static final String MOUNT =
      "the service `db` mounts /srv/shop/~/data at /data (/srv/shop/compose.yaml, line 4)";
  private static final String WITH_PROJECT =
      STARTER
          .text()
          .replace(
              "resources:\n",
              "resources:\n  - {primitive: shop, agent: 'compose:shop', parameters: {project_directory: /srv/shop}}\n");

  private static void find(IconPair pair, ExaminationKind kind, String text) {
    pair.examineWith(pair.backup, kind, ExaminationResult.ofNotices(List.of(text)));
  }

  private static CommandResponse preview(IconPair pair, String text) {
    return pair.cluster.send("config-plan", Map.of("name", "cluster.yaml", "text", text));
  }

  @Test
  void restartPolicyOfAStoredSignerIsAProblemUntilItIsRemoved() throws InputException {
    try (IconPair pair = new IconPair(STARTER.text())) {
      long stops = pair.cluster.countCalls("stop");
      find(pair, ExaminationKind.RESTART_POLICY, POLICY);
      assertThat(pair.status()).contains("can come back at boot and sign twice", POLICY, READY);

      CommandResponse change = preview(pair, STARTER.text().replace("priority: 10", "priority: 9"));
      assertThat(change.succeeded()).as(change.text()).isTrue();

      pair.examineWith(pair.backup, ExaminationKind.RESTART_POLICY, ExaminationResult.PASSED);
      assertThat(pair.status()).contains("Nothing is wrong");
      assertThat(pair.cluster.countCalls("stop")).isEqualTo(stops);
    }
  }

  @Test
  void signerMayNotGetAUnitWithARestartPolicy() throws InputException {
    try (IconPair pair = new IconPair(STARTER.text())) {
      pair.cluster.machine(pair.backup).examinations.results =
          each ->
              String.valueOf(each.agent()).equals("systemd:goloop")
                      && each.subject().kind() == ExaminationKind.RESTART_POLICY
                  ? ExaminationResult.ofNotices(List.of(POLICY))
                  : ExaminationResult.PASSED;

      CommandResponse change =
          preview(pair, STARTER.text().replace("systemd:validator", "systemd:goloop"));

      assertThat(change.succeeded()).isFalse();
      assertThat(change.text().replaceAll("\\s+", " "))
          .contains("on " + pair.backup + ", " + POLICY);
    }
  }

  @Test
  void mountThatDependsOnTheShellRejectsOnlyANewProject() throws InputException {
    try (IconPair pair = new IconPair(STARTER.text())) {
      assertThat(preview(pair, WITH_PROJECT).succeeded()).isTrue();
      find(pair, ExaminationKind.MOUNTS, MOUNT);

      CommandResponse addition = preview(pair, WITH_PROJECT);
      assertThat(addition.succeeded()).isFalse();
      assertThat(addition.text().replaceAll("\\s+", " ")).contains(MOUNT);

      pair.apply(WITH_PROJECT);
      pair.cluster.runFor(Duration.ofMinutes(1));
      assertThat(pair.status()).contains("shop on " + pair.backup + " has a mount", MOUNT);
      String changed =
          WITH_PROJECT.replace("primitive: shop,", "primitive: shop, options: {priority: 1},");
      assertThat(preview(pair, changed).succeeded()).isTrue();
    }
  }
}
