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
 * Runs the demo as the README shows it. Its four processes must start within a minute, so no other
 * test runs meanwhile.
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
  void printsWhatTheReadmeShowsAndRemovesEverything() throws Exception {
    Path temporaryFolder = folder.toRealPath();
    try (DemoProcess demo = new DemoProcess(temporaryFolder)) {
      for (String line : readmeLines()) {
        if (line.equals(PROMPT + "quit")) {
          demo.type("why Peer");
          demo.waitForRestOf("Peer runs on pcmk2");
        }
        if (line.startsWith(PROMPT)) {
          demo.type(line.substring(PROMPT.length()));
        }
        if (!line.equals("…")) {
          demo.waitForLine(line);
        }
        if (line.equals(PROMPT + "kill pcmk1")) {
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

  private static List<String> readmeLines() throws Exception {
    List<String> readme = Files.readAllLines(Path.of("README.md"));
    int begin = readme.indexOf("$ ./drover demo") + 1;
    assertTrue(begin > 0, "the README shows no `./drover demo`");
    List<String> rest = readme.subList(begin, readme.size());
    return rest.subList(0, rest.indexOf("```"));
  }
}
