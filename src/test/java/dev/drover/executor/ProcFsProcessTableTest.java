package dev.drover.executor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.executor.ProcessWatch.OpenProcess;
import dev.drover.executor.ProcessWatch.ProcessId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the search for processes in files like those of Linux. */
class ProcFsProcessTableTest {
  private static final long OWN_PID = 500;
  private static final ResourceProcessTag WEB_TAG = new ResourceProcessTag("a/web", null);
  private static final String WEB_ENVIRONMENT = "PATH=/bin\0DROVER_RESOURCE=a/web\0HOME=/";

  @TempDir Path procFolder;

  private ProcFsProcessTable createTable() {
    return new ProcFsProcessTable(procFolder, OWN_PID);
  }

  private void writeProcess(long pid, String state, long parent, long started, String environment)
      throws IOException {
    Path processFolder = Files.createDirectories(procFolder.resolve(Long.toString(pid)));
    Files.writeString(
        processFolder.resolve("stat"),
        "%d (a (b) c) %s %d 1 1 0 -1 4194560 0 0 0 0 0 0 0 0 20 0 1 0 %d 2 3\n"
            .formatted(pid, state, parent, started));
    Files.writeString(processFolder.resolve("environ"), environment);
    Files.writeString(processFolder.resolve("cgroup"), "0::/system.slice/drover.service\n");
  }

  private List<Long> findPids(ResourceProcessTag processTag) {
    return createTable().find(Set.of(processTag)).getOrDefault(processTag, List.of()).stream()
        .map(ProcessId::pid)
        .toList();
  }

  @Test
  void findsProcessesByEnvironmentOldestFirst() throws IOException {
    writeProcess(12, "S", 1, 700, WEB_ENVIRONMENT);
    writeProcess(11, "S", 1, 900, WEB_ENVIRONMENT);
    writeProcess(13, "S", 12, 900, WEB_ENVIRONMENT);
    writeProcess(14, "S", 1, 1, WEB_ENVIRONMENT.replace("web", "web2"));
    writeProcess(15, "S", 1, 1, "XDROVER_RESOURCE=a/web");
    writeProcess(16, "S", 1, 1, "");
    assertEquals(List.of(12L, 11L, 13L), findPids(WEB_TAG));
  }

  @Test
  void ignoresProcessesOfRunningAgents() throws IOException {
    writeProcess(OWN_PID, "S", 1, 1, "");
    writeProcess(11, "S", OWN_PID, 10, WEB_ENVIRONMENT);
    writeProcess(12, "S", 11, 11, WEB_ENVIRONMENT);
    writeProcess(13, "S", 1, 12, WEB_ENVIRONMENT);
    assertEquals(List.of(13L), findPids(WEB_TAG));
  }

  @Test
  void ignoresZombieProcesses() throws IOException {
    writeProcess(11, "Z", 1, 10, WEB_ENVIRONMENT);
    assertEquals(List.of(), findPids(WEB_TAG));
    assertFalse(createTable().isRunning(new ProcessId(11, 10)));
    assertFalse(createTable().isRunning(new ProcessId(12, 10)), "the process does not exist");
  }

  @Test
  void noticesReusedPid() throws IOException {
    writeProcess(11, "S", 1, 10, WEB_ENVIRONMENT);
    assertTrue(createTable().isRunning(new ProcessId(11, 10)));
    assertFalse(createTable().isRunning(new ProcessId(11, 9)));
  }

  @Test
  void openProcessEndsAsAZombie() throws IOException {
    writeProcess(11, "S", 1, 10, WEB_ENVIRONMENT);
    Path mainThread = Files.createDirectories(procFolder.resolve("11/task")).resolve("11");
    Files.createSymbolicLink(mainThread, procFolder.resolve("11"));

    try (OpenProcess process = createTable().open(new ProcessId(11, 10));
        OpenProcess predecessor = createTable().open(new ProcessId(11, 9))) {
      assertTrue(process.isRunning());
      assertFalse(predecessor.isRunning());
      writeProcess(11, "Z", 1, 10, WEB_ENVIRONMENT);
      assertFalse(process.isRunning());
    }
  }

  @Test
  void findsSystemdUnitByControlGroup() throws IOException {
    writeProcess(11, "S", 1, 10, "");
    Path group = procFolder.resolve("11/cgroup");
    ResourceProcessTag unit = new ResourceProcessTag("a/web", "nginx.service");
    for (String line : List.of("0::/system.slice/nginx.service", "1:cpu:/s/nginx.service/w")) {
      Files.writeString(group, line + "\n");
      assertEquals(List.of(11L), findPids(unit), line);
    }
    for (String line : List.of("0::/system.slice/my-nginx.service", "0::/")) {
      Files.writeString(group, line + "\n");
      assertEquals(List.of(), findPids(unit), line);
    }
  }

  @Test
  void ignoresInvalidProcFiles() throws IOException {
    Files.createDirectories(procFolder.resolve("self"));
    Files.createDirectories(procFolder.resolve("12"));
    writeProcess(13, "S", 1, 10, WEB_ENVIRONMENT);
    Files.writeString(procFolder.resolve("13/stat"), "13 (web) S 1\n");
    assertEquals(List.of(), findPids(WEB_TAG));
    assertEquals(
        Map.of(),
        new ProcFsProcessTable(procFolder.resolve("none"), OWN_PID).find(Set.of(WEB_TAG)));
  }
}
