package dev.drover.daemon.rules;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drover.daemon.core.DaemonLogger;
import dev.drover.protocol.MessageCodec;
import dev.drover.rules.Cancellation;
import dev.drover.state.ClusterStateSnapshot;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs scripts in the place of a trial. */
class TrialRunnerTest {
  private static final Duration SHORT = Duration.ofMillis(300);
  private static final Duration LONG = Duration.ofMinutes(2);

  private static String run(String script, Duration processorTime, Duration elapsedTime) {
    return new TrialRunner(List.of("sh", "-c", script), processorTime, elapsedTime)
        .run(List.of(), new byte[0])
        .output();
  }

  @Test
  void waitingUsesNoProcessorTime() {
    assertThat(run("sleep 1; echo done", SHORT, LONG)).isEqualTo("done");
  }

  @Test
  void processorTimeIsLimited() {
    assertThatThrownBy(() -> run("while :; do :; done", SHORT, LONG))
        .isInstanceOf(TrialAbortedException.class)
        .hasMessageContainingAll("used up", "processor time", "joins facts");
  }

  @Test
  void elapsedTimeIsLimited() {
    assertThatThrownBy(() -> run("sleep 100", LONG, SHORT))
        .isInstanceOf(TrialAbortedException.class)
        .hasMessageContainingAll("did not end within", "less busy");
  }

  @ParameterizedTest
  @CsvSource({
    "kill -KILL $$, probably for lack of memory",
    "echo own.drl:3; exit 75, 384 MB of memory that it may take: own.drl:3",
    "echo insufficient memory; exit 1, exited with 1: insufficient memory"
  })
  void lackOfMemoryIsNoMistakeInTheRules(String script, String explanation) {
    assertThatThrownBy(() -> run(script, LONG, LONG))
        .isInstanceOf(TrialAbortedException.class)
        .hasMessageContaining(explanation);
  }

  @Test
  void mistakeInTheRulesIsPassedOn() {
    assertThatThrownBy(() -> run("echo own.drl:3; exit 65", LONG, LONG))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("own.drl:3");
  }

  @Test
  void processEndsWhenNobodyWaitsForIt(@TempDir Path folder) throws Exception {
    Path pid = folder.resolve("pid");
    String script = "echo $$ >%1$s.new; mv %1$s.new %1$s; sleep 60; touch %1$s.end".formatted(pid);

    assertThatThrownBy(
            () -> Cancellation.runUntil(() -> Files.exists(pid), () -> run(script, LONG, LONG)))
        .isInstanceOf(CancellationException.class);

    for (ProcessHandle process : findProcess(pid)) {
      process.onExit().get(LONG.toSeconds(), TimeUnit.SECONDS);
    }
    assertThat(folder.resolve("pid.end")).doesNotExist();
  }

  private static List<ProcessHandle> findProcess(Path pid) throws IOException {
    return ProcessHandle.of(Long.parseLong(Files.readString(pid).strip())).stream().toList();
  }

  @Test
  void processReportsAFullHeapWithItsOwnExitCode() {
    PlannerLoader loader =
        new PlannerLoader(
            Path.of("rules"),
            folder -> {
              throw new IllegalArgumentException("own.drl:3", new OutOfMemoryError());
            },
            new DaemonLogger(new PrintWriter(Writer.nullWriter())));
    ByteArrayOutputStream output = new ByteArrayOutputStream();

    int exitCode =
        RulesTrial.runAsProcess(
            new ByteArrayInputStream(MessageCodec.encode(ClusterStateSnapshot.empty())),
            new PrintStream(output, true, UTF_8),
            List.of(),
            loader);

    assertThat(exitCode).isEqualTo(TrialRunner.OUT_OF_MEMORY);
    assertThat(output.toString(UTF_8)).contains("own.drl:3");
  }
}
