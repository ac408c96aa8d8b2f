package dev.drover.daemon.execution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.drover.daemon.core.DaemonLogger;
import dev.drover.executor.StartRecord;
import dev.drover.model.AgentId;
import dev.drover.model.status.Claim;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StartRecordFilesTest {
  private static final StartRecord WEB = record("web:0", "secret\n");

  @TempDir private Path data;
  private final StringWriter log = new StringWriter();

  private static StartRecord record(String resource, String password) {
    return new StartRecord(
        resource,
        new AgentId("ocf", "test", "web"),
        Map.of("password", password),
        "d",
        Map.of("clone-max", "2"),
        null,
        1L);
  }

  private StartRecordFiles files(String boot) {
    return new StartRecordFiles(data, boot, new DaemonLogger(new PrintWriter(log)));
  }

  @Test
  void recordsAreKeptUntilMachineBoots() {
    files("boot-1").write(record("web:0", "old"));
    files("boot-1").write(WEB);
    assertEquals(List.of(WEB), files("boot-1").read());
    assertEquals(List.of(), files("boot-2").read());
    assertEquals(List.of(), files("boot-1").read());
  }

  @Test
  void begunStopIsKeptAlthoughNothingCanBeWritten() throws IOException {
    files("boot-1").write(WEB);
    Path draft;
    try (var all = Files.list(data.resolve("started"))) {
      draft = Files.createDirectory(Path.of(all.findFirst().orElseThrow() + ".new"));
    }

    files("boot-1").write(WEB.withStopBegun(true));
    Files.delete(draft);

    assertEquals(List.of(WEB.withStopBegun(true)), files("boot-1").read());
    Files.createDirectory(draft);
    files("boot-1").write(WEB);
    Files.delete(draft);
    assertEquals(List.of(WEB), files("boot-1").read());
  }

  @Test
  void recordOfEarlierReleaseOpensAndCountsAsStartedFirst() throws IOException {
    files("boot-1").write(record("old", "x"));
    try (var all = Files.list(data.resolve("started"))) {
      Path file = all.findFirst().orElseThrow();
      Files.writeString(file, Files.readString(file).replace(",\"position\":1", ""));
      assertFalse(Files.readString(file).contains("position"));
    }
    for (String name : List.of("a", "b", "c")) {
      files("boot-1").write(record(name, "x"));
    }

    List<Claim> started = new StartRecords(files("boot-1")).claims();

    assertEquals(4, started.size());
    assertEquals("old", started.get(0).resource());
    assertEquals("", log.toString());
  }

  @Test
  void deletesRecord() {
    files("boot-1").write(record("a/../" + "long".repeat(100), "x"));
    files("boot-1").delete("a/../" + "long".repeat(100));
    files("boot-1").delete("never started");
    assertEquals(List.of(), files("boot-1").read());
    assertEquals("", log.toString());
  }

  @Test
  void logsDamagedFileWithoutItsContent() throws IOException {
    files("boot-1").write(WEB);
    Path folder = data.resolve("started");
    assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(folder)));
    Path file;
    try (var all = Files.list(folder)) {
      file = all.findFirst().orElseThrow();
    }
    Files.writeString(file, "boot-1\n{\"password\": secret");
    assertEquals(List.of(), files("boot-1").read());
    assertEquals(
        file + " is damaged: its service will be stopped with its current configuration\n",
        log.toString());
  }
}
