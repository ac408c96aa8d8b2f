package dev.drover.cli.demo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.levels.TestLevel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Runs the demo through a recorded session. Its four processes must start within a minute, so no
 * other test runs meanwhile.
 */
@Isolated
@Tag(TestLevel.REAL)
class DemoClusterIT {
  private static final String PROMPT = "demo> ";

  @TempDir Path folder;

  @BeforeEach
  void checkRequirements() {
    DemoProcesses.assumeRequirements();
  }

  @Test
  void failsOverAndRemovesEverything() throws Exception {
    Path temporaryFolder = folder.toRealPath();
    try (DemoProcess demo = new DemoProcess(temporaryFolder)) {
      for (String line : Files.readAllLines(Path.of("src/test/resources/demo-session.txt"))) {
        if (line.equals(PROMPT + "quit")) {
          demo.type("why validator");
          demo.waitForRestOf("validator runs on node2");
        }
        if (line.startsWith(PROMPT)) {
          demo.type(line.substring(PROMPT.length()));
        }
        if (!line.equals("…")) {
          demo.waitForLine(line);
        }
        if (line.equals(PROMPT + "kill node1")) {
          assertTrue(
              !DemoProcesses.findProcesses(temporaryFolder).isEmpty(),
              "the nodes are processes of their own");
        }
      }
      assertEquals(0, demo.waitForExit());
    }
    assertEquals(
        List.of(), DemoProcesses.findProcesses(temporaryFolder), "processes that are left");
    try (Stream<Path> files = Files.list(temporaryFolder)) {
      assertEquals(List.of(), files.toList(), "files that are left");
    }
  }
}
