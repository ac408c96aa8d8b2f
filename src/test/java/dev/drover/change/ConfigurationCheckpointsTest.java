package dev.drover.change;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConfigurationCheckpointsTest {
  @TempDir private Path folder;

  @Test
  void keepsTheLastTenForTheirOwner() throws Exception {
    ConfigurationCheckpoints checkpoints =
        ConfigurationCheckpoints.of("shop", Map.of("XDG_STATE_HOME", folder.toString()));
    for (int i = 1; i <= 12; i++) {
      ShownConfiguration configuration = new ShownConfiguration(i, "nodes: [n" + i + "]");
      checkpoints.save(configuration);
      Files.setLastModifiedTime(
          folder.resolve("drover/shop").resolve(configuration.mark()), FileTime.fromMillis(i));
    }
    assertEquals(10, checkpoints.list().size());
    assertEquals(Optional.empty(), checkpoints.find("1"));
    assertEquals("nodes: [n12]", checkpoints.find("12").orElseThrow().read().text());
    assertEquals(
        "rw-------",
        PosixFilePermissions.toString(
            Files.getPosixFilePermissions(checkpoints.list().get(0).file())));
  }

  @Test
  void marksFilesWithTheirState() {
    ShownConfiguration yaml = new ShownConfiguration(1250, "nodes: [a]\n");
    String marked = ShownConfiguration.withMark(yaml.text(), yaml.mark());
    assertTrue(marked.matches("nodes: \\[a]\n# state 1250-[0-9a-f]{8}\n"), marked);
    assertEquals(Optional.of(yaml.mark()), ShownConfiguration.markIn(marked));
    assertEquals(yaml.text(), ShownConfiguration.withoutMark(marked));
    assertTrue(new ShownConfiguration(1300, yaml.text()).hasSameText(yaml.mark()));
    assertFalse(new ShownConfiguration(1250, "nodes: [b]").hasSameText(yaml.mark()));

    String cib = ShownConfiguration.withMark("<cib/>", yaml.mark());
    assertEquals("<cib/>\n<!-- state " + yaml.mark() + " -->\n", cib);
    assertEquals("<cib/>\n", ShownConfiguration.withoutMark(cib));
    assertEquals(Optional.empty(), ShownConfiguration.markIn("# state of the art\nnodes: [a]"));
  }
}
