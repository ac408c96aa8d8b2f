package dev.drover.recording;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.jimfs.Jimfs;
import dev.drover.model.config.Configuration;
import dev.drover.model.status.ClusterState;
import dev.drover.state.ClusterStateSnapshot;
import dev.drover.transport.peer.NodeList;
import dev.drover.transport.peer.SiteConfiguration.RecordingLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Tests the limits and permissions of a member's recordings. */
class RecordingWriterTest {
  private static final RecordedRules OLD_RULES = new RecordedRules(Map.of("1-assess/a.drl", "old"));
  private static final RecordedRules NEW_RULES = new RecordedRules(Map.of("1-assess/a.drl", "new"));

  private final Random random = new Random(1);
  private final Path folder =
      Jimfs.newFileSystem(
              com.google.common.jimfs.Configuration.unix().toBuilder()
                  .setAttributeViews("posix")
                  .setMaxSize(2 << 20)
                  .build())
          .getPath("/recordings");

  private void write(RecordingWriter writer, RecordedRules rules, int kilobytes, String... actions)
      throws IOException {
    byte[] noise = new byte[kilobytes << 10];
    random.nextBytes(noise);
    RecordingSummary summary =
        new RecordingSummary(
            "n1",
            writer.nextNumber(),
            Instant.parse("2026-01-05T08:00:00Z").plusSeconds(60 * writer.nextNumber()),
            Decider.LEADER,
            null,
            List.of(),
            0,
            List.of(actions),
            actions.length,
            List.of(),
            null);
    writer.write(
        new Recording(
            summary,
            new ClusterState(Configuration.EMPTY, ClusterStateSnapshot.empty().status()),
            0,
            rules.version(),
            null,
            new RecordedPlan(List.of(Base64.getEncoder().encodeToString(noise)), 0),
            false),
        Map.of(rules.version(), rules));
  }

  private List<String> names() throws IOException {
    return RecordingFolder.listFiles(folder).stream()
        .map(file -> file.getFileName().toString())
        .toList();
  }

  @Test
  void oldestRecordingsAndTheirRulesMakeRoomAlsoAfterARestart() throws IOException {
    RecordingLimits limits = new RecordingLimits(2, 1);
    write(new RecordingWriter(folder, limits), OLD_RULES, 0);
    RecordingWriter restarted = new RecordingWriter(folder, limits);
    write(restarted, NEW_RULES, 0);
    assertThat(names()).contains(OLD_RULES.version() + ".rules.gz");
    write(restarted, NEW_RULES, 0);

    assertThat(names())
        .containsExactlyInAnyOrder(
            "n1-2.recording.gz", "n1-3.recording.gz", NEW_RULES.version() + ".rules.gz");
    assertThat(Files.getPosixFilePermissions(folder))
        .isEqualTo(PosixFilePermissions.fromString("rwx------"));
    for (Path file : RecordingFolder.listFiles(folder)) {
      assertThat(Files.getPosixFilePermissions(file))
          .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }
  }

  @Test
  void savedRulesAreWrittenAgainOnlyIfTheyAreDamaged() throws Exception {
    RecordingLimits limits = new RecordingLimits(9, 1);
    write(new RecordingWriter(folder, limits), OLD_RULES, 0);
    Path rules = folder.resolve(OLD_RULES.version() + ".rules.gz");
    Object saved = Files.getAttribute(rules, "fileKey");
    write(new RecordingWriter(folder, limits), OLD_RULES, 0);
    assertThat(Files.getAttribute(rules, "fileKey")).isEqualTo(saved);

    Files.write(rules, new byte[0]);
    write(new RecordingWriter(folder, limits), OLD_RULES, 0);
    assertThat(new RecordingFolder(folder).readRules(OLD_RULES.version())).isEqualTo(OLD_RULES);
  }

  @Test
  void sizeIsLimited() throws IOException {
    RecordingWriter writer = new RecordingWriter(folder, new RecordingLimits(100, 1));
    for (int i = 0; i < 3; i++) {
      write(writer, OLD_RULES, 400);
    }

    assertThatThrownBy(() -> write(writer, OLD_RULES, 1100)).hasMessageContaining("max-megabytes");
    assertThat(names()).hasSize(3).contains("n1-2.recording.gz", "n1-3.recording.gz");
  }

  @Test
  void restOfAFullDiskIsLeftToTheLog() throws IOException {
    RecordingWriter writer = new RecordingWriter(folder, new RecordingLimits(1, 1));
    write(writer, OLD_RULES, 0);
    Files.write(folder.resolveSibling("filler"), new byte[(2 << 20) - (80 << 10)]);

    assertThatThrownBy(() -> write(writer, OLD_RULES, 0)).hasMessage("the disk is almost full");
    assertThat(names()).contains("n1-1.recording.gz");
  }

  @Test
  void hoursOfFlappingDoNotDisplaceOtherDecisions() throws IOException {
    RecordingLimits limits = new RecordingLimits(60, 1);
    write(new RecordingWriter(folder, limits), OLD_RULES, 0, "fence n2");
    for (int restart = 0; restart < 2; restart++) {
      RecordingWriter writer = new RecordingWriter(folder, limits);
      for (int i = 0; i < 150; i++) {
        write(writer, NEW_RULES, 0, i % 2 == 0 ? "stop flappy" : "start flappy");
      }
    }
    assertThat(names())
        .hasSize(62)
        .contains(
            "n1-1.recording.gz",
            "n1-2.recording.gz",
            "n1-301.recording.gz",
            OLD_RULES.version() + ".rules.gz");
    assertThat(new RecordingFolder(folder).list(Instant.MIN).withDeletedRepetitions().gaps())
        .singleElement()
        .asString()
        .contains("n1 has deleted repeated decisions");
  }

  @Test
  void removedNodeLeavesAGap() {
    NodeList nodes = new NodeList(1, List.of(), List.of("n1", "n2"), Map.of(), null);
    RecordingList none = RecordingList.merge(List.of());
    assertThat(none.withFormerNodes(nodes, Instant.MIN, Instant.EPOCH).gaps()).isEmpty();
    assertThat(none.withFormerNodes(nodes.without("n1"), Instant.MIN, Instant.EPOCH).gaps())
        .singleElement()
        .asString()
        .contains("n1 was removed");

    Instant removal = Instant.parse("2026-01-01T00:00:00Z");
    Instant later = Instant.parse("2026-02-01T00:00:00Z");
    NodeList rest = nodes.without("n1");
    RecordingList dated =
        RecordingList.merge(
                List.of(none, new RecordingList(List.of(), List.of(), removal.toEpochMilli())))
            .withDeletedRepetitions();
    assertThat(dated.withFormerNodes(rest, Instant.MIN, removal).gaps()).hasSize(1);
    assertThat(dated.withFormerNodes(rest, Instant.MIN, later).gaps()).isEmpty();
    assertThat(dated.withFormerNodes(rest, removal.minusSeconds(1), later).gaps()).hasSize(1);
    assertThat(dated.withFormerNodes(rest, removal.plusSeconds(1), later).gaps()).isEmpty();
  }
}
