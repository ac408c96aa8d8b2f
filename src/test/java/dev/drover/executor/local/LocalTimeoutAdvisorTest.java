package dev.drover.executor.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.executor.AgentCall;
import dev.drover.executor.XmlReloadSupportReader;
import dev.drover.executor.process.TestPrograms;
import dev.drover.model.AgentId;
import dev.drover.model.task.Task;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LocalTimeoutAdvisorTest {
  private static final String AGENT =
      """
      #!/bin/sh
      echo '<resource-agent name="db"><version>1.0</version><parameters/><actions>
        <action name="stop" timeout="3min"/>
        <action name="monitor" timeout="30s" interval="10s"/>
        <action name="monitor" timeout="40s" interval="5s" role="Promoted"/>
      </actions></resource-agent>'
      """;

  @TempDir Path root;

  @ParameterizedTest
  @CsvSource({"STOP, 180", "MONITOR, 40", "START, 0"})
  void agentAdvisesInItsMetadata(Task task, long seconds) throws Exception {
    Path provider = Files.createDirectories(root.resolve("resource.d/test"));
    TestPrograms.writeExecutable(provider.resolve("db"), AGENT);
    AgentCall call =
        new AgentCall(
            AgentId.parse("ocf:test:db"),
            "db",
            task,
            Duration.ZERO,
            Duration.ofSeconds(20),
            Map.of(),
            Map.of());

    try (LocalAgentRunner agents =
        new LocalAgentRunner(
            root,
            null,
            root,
            new XmlReloadSupportReader(),
            warning -> {},
            TestPrograms.LIMITS,
            new RunningAgentFiles(root.resolve("running"), "boot", warning -> {}))) {
      assertThat(agents.timeoutAdvisor(Duration.ZERO).advise(call).join()).hasSeconds(seconds);
    }
  }

  @ParameterizedTest
  @CsvSource({"1200, 600", "120, 60", "7200, 600", "0, 600"})
  void unlimitedTimeEndsBeforeAShutdownGivesUp(long stopWithin, long expected) {
    assertThat(LocalTimeoutAdvisor.limitFor(Duration.ofSeconds(stopWithin))).hasSeconds(expected);
  }
}
