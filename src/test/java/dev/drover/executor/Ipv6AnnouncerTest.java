package dev.drover.executor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.drover.executor.process.LocalProgramRunner;
import dev.drover.executor.process.TestPrograms;
import dev.drover.levels.TestLevel;
import dev.drover.model.AgentId;
import dev.drover.model.task.Task;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the programs of {@code resource-agents} in a network namespace. */
@Tag(TestLevel.REAL)
class Ipv6AnnouncerTest {
  private static final String SCRIPT =
      """
      ip link add name near type veth peer name far
      ip link set near up
      ip link set far up
      ip address add 2001:db8::5/64 dev near nodad
      "$@"
      grep Icmp6OutNeighborAdvertisements /proc/net/snmp6
      """;

  @Test
  void sendsNeighbourAdvertisements() throws Exception {
    assumeTrue(
        Files.isDirectory(Path.of("/usr/lib/ocf/resource.d/heartbeat")), "needs resource-agents");
    assumeTrue(new ProcessBuilder("unshare", "--net", "true").start().waitFor() == 0, "needs root");

    Process namespace =
        new ProcessBuilder(
                "unshare",
                "--net",
                "sh",
                "-ec",
                SCRIPT,
                "sh",
                System.getProperty("java.home") + "/bin/java",
                "-cp",
                System.getProperty("java.class.path"),
                getClass().getName())
            .redirectErrorStream(true)
            .start();

    assertThat(new String(namespace.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
        .containsPattern("Icmp6OutNeighborAdvertisements\\s+3\n");
  }

  /** Announces the address inside the namespace. */
  public static void main(String[] arguments) {
    try (LocalProgramRunner programs = new LocalProgramRunner(TestPrograms.LIMITS)) {
      TestAgentCalls.runAndWait(
          new Ipv6Announcer(new OcfAgent(Path.of("/usr/lib/ocf"), null, programs, null), programs),
          new AgentCall(
              AgentId.parse("ocf:heartbeat:IPaddr2"),
              "address",
              Task.MONITOR,
              Duration.ofSeconds(10),
              TestPrograms.LONG_TIMEOUT,
              Map.of("ip", "2001:db8::5"),
              Map.of(Ipv6Announcer.PACKETS, "3")));
    }
  }
}
