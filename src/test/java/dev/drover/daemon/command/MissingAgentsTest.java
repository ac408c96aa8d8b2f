package dev.drover.daemon.command;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.daemon.execution.InstalledAgentInventory;
import dev.drover.executor.InstalledAgents;
import dev.drover.protocol.ClusterMessage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Shows how nodes report missing agents. */
class MissingAgentsTest {
  @TempDir private Path folder;

  private void install(String file) throws Exception {
    Path path = folder.resolve(file);
    Files.createDirectories(path.getParent());
    Files.createFile(path);
  }

  @Test
  void nodeReportsMissingAgentsWithSuggestions() throws Exception {
    install("ocf/resource.d/test/web");
    install("init.d/old");
    install("sbin/fence_ipmilan");
    install("units/nginx.service");
    install("units/getty@.service");
    Files.createSymbolicLink(folder.resolve("units/masked.service"), Path.of("/dev/null"));
    InstalledAgents installed =
        new InstalledAgents(
            folder.resolve("ocf"),
            folder.resolve("init.d"),
            List.of(folder.resolve("sbin")),
            List.of(folder.resolve("units"), folder.resolve("none")),
            List.of(folder.resolve("bin")));
    List<String> all =
        List.of(
            "ocf:test:web",
            "lsb:old",
            "service:old",
            "service:nginx",
            "systemd:nginx",
            "systemd:getty@tty1",
            "stonith:fence_ipmilan",
            "ocf:test:wbe",
            "ocf:test:../web",
            "stonith:fence_ipmlan",
            "systemd:ngnix",
            "systemd:masked",
            "compose:shop");

    ClusterMessage.CommandResponse answer =
        InstalledAgentInventory.findMissingAgents(installed, all);
    // JUnit would warn of a link that leaves the temporary directory.
    Files.delete(folder.resolve("units/masked.service"));
    Map<String, String> missing = InstalledAgentInventory.readMissingAgents(answer);
    assertEquals(
        Map.of(
            "systemd:masked",
            "",
            "compose:shop",
            "",
            "ocf:test:../web",
            "ocf:test:web",
            "ocf:test:wbe",
            "ocf:test:web",
            "stonith:fence_ipmlan",
            "stonith:fence_ipmilan",
            "systemd:ngnix",
            "systemd:nginx"),
        missing);
  }
}
