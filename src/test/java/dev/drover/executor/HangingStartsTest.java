package dev.drover.executor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.drover.executor.local.LocalAgentRunner;
import dev.drover.executor.process.LocalProgramRunner.ProcessLimits;
import dev.drover.executor.process.ProgramRegistry;
import dev.drover.executor.process.TestPrograms;
import dev.drover.model.AgentId;
import dev.drover.model.task.TaskName;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a node on which the maximum number of starts hang. */
class HangingStartsTest {
  private static final AgentId AGENT = new AgentId("ocf", "test", "slow");
  private static final int MAX_CONCURRENT = 2;

  @TempDir Path ocfRoot;

  private AgentCall createCall(String task, String resource) {
    return new AgentCall(
        AGENT,
        resource,
        TaskName.of(task),
        Duration.ZERO,
        TestPrograms.LONG_TIMEOUT,
        Map.of("root", ocfRoot.toString()),
        Map.of());
  }

  @Test
  void hangingStartsDoNotDelayStopsAndMonitors() throws Exception {
    TestPrograms.writeExecutable(
        ocfRoot.resolve("resource.d/test/slow"),
        """
        #!/bin/sh
        [ "$1" = start ] || exit 0
        until [ -e "$OCF_RESKEY_root/go-on" ]; do sleep 0.05; done
        """);
    try (LocalAgentRunner agents =
        new LocalAgentRunner(
            ocfRoot,
            null,
            ocfRoot,
            null,
            line -> {},
            new ProcessLimits(MAX_CONCURRENT, 8, 1000, Duration.ofMillis(200)),
            ProgramRegistry.NONE)) {
      List<CompletableFuture<AgentResult>> starts = new ArrayList<>();
      for (int i = 0; i <= MAX_CONCURRENT; i++) {
        CompletableFuture<AgentResult> start = new CompletableFuture<>();
        agents.start(createCall("start", "slow" + i), start::complete);
        starts.add(start);
      }
      for (String task : List.of("stop", "demote", "monitor")) {
        assertEquals(
            0,
            TestAgentCalls.runAndWait(agents, createCall(task, "web")).operationResult().exitCode(),
            task);
      }
      starts.forEach(start -> assertFalse(start.isDone(), "the start must still hang"));
      Files.createFile(ocfRoot.resolve("go-on"));
      starts.forEach(
          start -> assertEquals(0, TestPrograms.await(start).operationResult().exitCode()));
    }
  }
}
