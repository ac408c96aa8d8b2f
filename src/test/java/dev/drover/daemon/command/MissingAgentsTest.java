package dev.drover.daemon.command;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.controller.protocol.ClusterMessage;
import dev.drover.daemon.command.AgentAvailabilityCheck.MissingAgents;
import dev.drover.daemon.execution.InstalledAgentInventory;
import dev.drover.executor.InstalledAgents;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Shows how nodes report missing agents, and how the leader evaluates the reports. */
class MissingAgentsTest {
  private static final String UNKNOWN_AGENT = "ocf:test:wbe";
  private static final Map<String, List<String>> NEW_AGENTS =
      Map.of(UNKNOWN_AGENT, List.of("shop", "web"));
  private static final Map<String, String> MISSING_ON_NODE = Map.of(UNKNOWN_AGENT, "ocf:test:web");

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
            "compose:shop");
    Map<String, String> arguments = new HashMap<>();
    all.forEach(agent -> arguments.put(agent, ""));
    ClusterMessage.CommandResponse answer =
        InstalledAgentInventory.findMissingAgents(
            installed,
            new ClusterMessage.CommandRequest(7, "a", InstalledAgentInventory.COMMAND, arguments));
    assertEquals(7, answer.requestId());
    Map<String, String> missing = InstalledAgentInventory.readMissingAgents(answer);
    assertEquals(
        Map.of(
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

  @Test
  void agentMissingOnAllNodesIsAnError() {
    MissingAgents missing =
        MissingAgents.compare(
            NEW_AGENTS, List.of("a", "b"), Map.of("a", MISSING_ON_NODE, "b", MISSING_ON_NODE));
    assertEquals(
        "`ocf:test:wbe` of `shop`, `web` is not installed on any node"
            + "\n"
            + "hint: did you mean `ocf:test:web`?\nhint: use `--force` if you will install it later",
        missing.error());
    assertEquals(List.of(), missing.warnings());
  }

  @Test
  void agentMissingOnSomeNodesIsAWarning() {
    MissingAgents missing =
        MissingAgents.compare(
            NEW_AGENTS, List.of("a", "b"), Map.of("a", MISSING_ON_NODE, "b", Map.of()));
    assertEquals("", missing.error());
    assertEquals(
        List.of("`ocf:test:wbe` of `shop`, `web` is not installed on a: it cannot run there"),
        missing.warnings());
  }

  @Test
  void silentNodeCountsAsHavingAllAgents() {
    MissingAgents missing =
        MissingAgents.compare(NEW_AGENTS, List.of("a", "b"), Map.of("a", MISSING_ON_NODE));
    assertEquals("", missing.error());
    assertEquals(1, missing.warnings().size());
  }
}
