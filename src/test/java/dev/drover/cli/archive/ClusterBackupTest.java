package dev.drover.cli.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.change.ClusterBackup;
import dev.drover.change.RestorePlan;
import dev.drover.format.InputException;
import dev.drover.format.TextArchive;
import dev.drover.rules.source.StoredRules;
import dev.drover.state.ConfigurationOverride;
import dev.drover.state.ConfigurationOverride.Kind;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a backup contains everything, and how damaged ones are rejected. */
class ClusterBackupTest {
  private static final Instant TIME = Instant.parse("2026-01-31T03:00:00Z");

  private static final ClusterBackup BACKUP =
      new ClusterBackup(
          """
          cluster: ring
          nodes: [a]
          resources: [{primitive: web, agent: "ocf:test:service"}]
          """,
          List.of(
              new ConfigurationOverride(Kind.NODE_ATTRIBUTE, "a", "standby", "on"),
              new ConfigurationOverride(Kind.CLUSTER_OPTION, "", "maintenance-mode", "true"),
              new ConfigurationOverride(Kind.LOCATION, "web", "a", "-INFINITY")
                  .withEnd(TIME.plusSeconds(60))),
          Map.of("3-score/mine.drl", "rule \"x: y\"\n"),
          List.of("siteA"));

  @TempDir private Path folder;

  @Test
  void archiveContainsEverything() throws Exception {
    Path file = folder.resolve("b.tar.gz");
    TextArchive.write(file, "ring-backup", BACKUP.toFiles("ring", TIME), TIME);
    assertEquals(BACKUP, ClusterBackup.parse(TextArchive.read(file), "b.tar.gz"));
    assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
    assertThrows(
        FileAlreadyExistsException.class,
        () -> TextArchive.write(file, "ring-backup", Map.of(), TIME));
    assertEquals(BACKUP, ClusterBackup.parse(TextArchive.read(file), "b.tar.gz"));
  }

  @Test
  void policyKeepsItsManifestInFormatThatOlderReleasesReject() throws Exception {
    StoredRules policy = StoredRules.ofFiles(Map.of("policy.yaml", "disable:\n"));
    ClusterBackup backup =
        new ClusterBackup(BACKUP.configuration(), List.of(), policy.entries(), List.of());
    Map<String, String> files = backup.toFiles("ring", TIME);
    assertEquals("disable:\n", files.get("rules/policy.yaml"));
    assertTrue(files.get("about.yaml").contains("format: 3"));
    assertEquals(backup, ClusterBackup.parse(files, "b"));
  }

  @Test
  void peopleCanReadTheChanges() {
    assertTrue(
        BACKUP
            .toFiles("ring", TIME)
            .get("changes.yaml")
            .contains("- {kind: NODE_ATTRIBUTE, subject: a, name: standby, value: on}\n"),
        () -> BACKUP.toFiles("ring", TIME).toString());
  }

  @Test
  void otherFilesAreRejected() throws Exception {
    Path text = Files.writeString(folder.resolve("text"), "cluster: ring\n");
    assertProblem("text: found another format", () -> TextArchive.read(text));
    Path whole = folder.resolve("whole");
    TextArchive.write(whole, "x", BACKUP.toFiles("ring", TIME), TIME);
    byte[] bytes = Files.readAllBytes(whole);
    for (int length : new int[] {5, 200, bytes.length - 1}) {
      Path part = Files.write(folder.resolve("part"), java.util.Arrays.copyOf(bytes, length));
      assertProblem("found a truncated file", () -> TextArchive.read(part));
    }
    assertProblem("found no file about.yaml", () -> ClusterBackup.parse(Map.of(), "b"));
    Map<String, String> files = new HashMap<>(BACKUP.toFiles("ring", TIME));
    files.put("changes.yaml", "- {kind: NONSENSE, name: x}\n");
    assertProblem("b/changes.yaml:1:3: found", () -> ClusterBackup.parse(files, "b"));
    files.put("about.yaml", "format: 4\n");
    assertProblem("a newer Drover wrote this backup", () -> ClusterBackup.parse(files, "b"));
  }

  private interface Reading {
    Object read() throws Exception;
  }

  private static void assertProblem(String expected, Reading reading) {
    InputException problem = assertThrows(InputException.class, reading::read);
    assertTrue(
        String.valueOf(problem.getMessage()).contains(expected),
        () -> String.valueOf(problem.getMessage()));
  }

  @Test
  void planLeavesOutWhatIsAboutRemovedResources() throws Exception {
    ClusterBackup backup =
        new ClusterBackup(
            BACKUP.configuration(),
            List.of(
                new ConfigurationOverride(Kind.RESOURCE_OPTION, "gone", "target-role", "Stopped"),
                new ConfigurationOverride(Kind.RESOURCE_OPTION, "web", "target-role", "Stopped"),
                new ConfigurationOverride(Kind.NODE_ATTRIBUTE, "gone", "standby", "on"),
                new ConfigurationOverride(Kind.LOCATION, "web", "gone", "-INFINITY")),
            Map.of(),
            List.of());
    assertEquals(
        List.of(backup.overrides().get(1)),
        RestorePlan.create(BACKUP, backup, null).overrides().stream()
            .filter(override -> override.value() != null)
            .toList());
  }

  @Test
  void planNeitherRemovesNorRestoresMarksOfDrbd() throws Exception {
    ConfigurationOverride mark =
        new ConfigurationOverride(Kind.NODE_ATTRIBUTE, "a", "drbd-outdated-r0", "true");
    ClusterBackup marked =
        new ClusterBackup(BACKUP.configuration(), List.of(mark), Map.of(), List.of());
    ClusterBackup unmarked =
        new ClusterBackup(BACKUP.configuration(), List.of(), Map.of(), List.of());
    ClusterBackup empty = new ClusterBackup("", List.of(), Map.of(), List.of());
    assertTrue(RestorePlan.create(marked, unmarked, null).isEmpty());
    assertTrue(RestorePlan.create(unmarked, marked, null).isEmpty());
    assertEquals(List.of(mark), RestorePlan.create(empty, marked, null).overrides());
  }

  @Test
  void planRemovesWhatTheBackupDoesNotContain() throws Exception {
    ConfigurationOverride ban = new ConfigurationOverride(Kind.LOCATION, "db", "a", "-INFINITY");
    ClusterBackup present =
        new ClusterBackup(
            BACKUP.configuration(), List.of(ban, BACKUP.overrides().get(0)), Map.of(), List.of());
    RestorePlan plan = RestorePlan.create(present, BACKUP, null);
    assertEquals(
        List.of(
            new ConfigurationOverride(Kind.LOCATION, "db", "a", null),
            BACKUP.overrides().get(1),
            BACKUP.overrides().get(2)),
        plan.overrides());
    assertTrue(plan.hasNewRules() && !plan.hasNewConfiguration());
    assertTrue(RestorePlan.create(BACKUP, BACKUP, null).isEmpty());
  }
}
