package dev.drover.executor.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.executor.process.LocalProgramRunner.ProcessLimits;
import dev.drover.executor.process.ProgramRunner.Program;
import dev.drover.executor.process.ProgramRunner.ProgramResult;
import dev.drover.executor.process.ProgramRunner.ProgramResult.EndKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests timeouts, cancellation, queues and shutdown. */
class ProgramTerminationTest {
  @TempDir Path folder;

  private final LocalProgramRunner supervisor = new LocalProgramRunner(TestPrograms.LIMITS);

  @AfterEach
  void close() {
    supervisor.close();
  }

  @Test
  void timeoutTerminatesChildProcesses() {
    Path lateFile = folder.resolve("late");
    ProgramResult programResult =
        TestPrograms.runAndWait(
            supervisor,
            createTimedScript(
                2, "(trap '' TERM; sleep 50; touch $1) & echo $!; wait; echo on", lateFile));
    assertEquals(EndKind.TIMED_OUT, programResult.endKind());
    assertEquals(-1, programResult.exitCode());
    awaitExit(programResult.output().strip());
    assertFalse(Files.exists(lateFile));
  }

  @Test
  void killsProgramAfterGracePeriod() {
    ProgramResult programResult =
        TestPrograms.runAndWait(
            supervisor,
            createTimedScript(2, "trap 'echo told' TERM; echo on; while :; do sleep 0.05; done"));
    assertEquals(EndKind.TIMED_OUT, programResult.endKind());
    assertEquals("on\ntold\n", programResult.output());
    assertTrue(
        programResult.duration().compareTo(Duration.ofMillis(2200)) >= 0,
        programResult.duration().toString());
  }

  @Test
  void keepsDaemonThatProgramStarted() {
    ProgramResult programResult =
        TestPrograms.runAndWait(
            supervisor, TestPrograms.shellScript("sleep 300 & echo $!; exit 0"));
    assertEquals(EndKind.EXITED, programResult.endKind());
    ProcessHandle daemon =
        ProcessHandle.of(Long.parseLong(programResult.output().strip())).orElseThrow();
    assertTrue(daemon.isAlive());
    daemon.destroyForcibly();
  }

  @Test
  void cancelsRunningProgram() throws IOException {
    Path ready = createPipe();
    CompletableFuture<ProgramResult> result = new CompletableFuture<>();
    ProgramRunner.RunningProgram runningProgram =
        supervisor.start(
            TestPrograms.shellScript("echo $$ >$1; exec sleep 300", ready), result::complete);
    String id = Files.readString(ready).strip();
    runningProgram.cancel();
    ProgramResult programResult = TestPrograms.await(result);
    assertEquals(EndKind.CANCELLED, programResult.endKind());
    awaitExit(id);
    runningProgram.cancel();
  }

  @Test
  void limitsConcurrentPrograms() {
    String count = "mkdir $1/$$; ls $1 | wc -l; sleep 0.1; rmdir $1/$$";
    List<CompletableFuture<ProgramResult>> results =
        IntStream.range(0, 8)
            .mapToObj(i -> TestPrograms.start(supervisor, TestPrograms.shellScript(count, folder)))
            .toList();
    List<String> counts =
        results.stream().map(one -> TestPrograms.await(one).output().strip()).toList();
    assertTrue(counts.stream().allMatch(one -> one.equals("1") || one.equals("2")), "" + counts);
  }

  @Test
  void queuesProgramsInOrderAndRejectsTooMany() throws IOException {
    Path ready = createPipe();
    List<String> order = new ArrayList<>();
    CompletableFuture<ProgramResult> fourthResult = new CompletableFuture<>();
    try (LocalProgramRunner supervisor =
        new LocalProgramRunner(new ProcessLimits(1, 3, 1000, Duration.ofMillis(200)))) {
      ProgramRunner.RunningProgram firstProgram =
          supervisor.start(
              TestPrograms.shellScript("echo on >$1; exec sleep 300", ready),
              programResult -> order.add("first " + programResult.endKind()));
      Files.readString(ready);
      supervisor.start(
          TestPrograms.shellScript("echo second"),
          programResult -> order.add(programResult.output().strip()));
      ProgramRunner.RunningProgram thirdProgram =
          supervisor.start(
              TestPrograms.shellScript("echo third"),
              programResult -> order.add("third " + programResult.endKind()));
      supervisor.start(TestPrograms.shellScript("echo fourth"), fourthResult::complete);
      supervisor.start(
          TestPrograms.shellScript("echo fifth"),
          programResult -> order.add(programResult.errorOutput()));
      thirdProgram.cancel();
      firstProgram.cancel();
      order.add(TestPrograms.await(fourthResult).output().strip());
    }
    assertEquals(
        List.of(
            "3 programs are already queued",
            "third CANCELLED",
            "first CANCELLED",
            "second",
            "fourth"),
        order);
  }

  @Test
  void closeCancelsRunningAndWaitingPrograms() throws IOException {
    Path ready = createPipe();
    List<CompletableFuture<ProgramResult>> results = new ArrayList<>();
    results.add(
        TestPrograms.start(
            supervisor, TestPrograms.shellScript("echo on >$1; exec sleep 300", ready)));
    Files.readString(ready);
    IntStream.range(0, 4)
        .forEach(i ->
            results.add(TestPrograms.start(supervisor, TestPrograms.shellScript("sleep 300"))));
    supervisor.close();
    results.forEach(one -> assertEquals(EndKind.CANCELLED, TestPrograms.await(one).endKind()));
    ProgramResult resultAfterClose =
        TestPrograms.runAndWait(supervisor, TestPrograms.shellScript("true"));
    assertEquals("programs cannot start after the shutdown", resultAfterClose.errorOutput());
  }

  private static Program createTimedScript(int seconds, String text, Object... arguments) {
    Program program = TestPrograms.shellScript(text, arguments);
    return new Program(program.command(), program.environment(), "", Duration.ofSeconds(seconds));
  }

  /** Creates a pipe. Reading it waits until a program has written to it. */
  private Path createPipe() {
    Path pipe = folder.resolve("pipe");
    TestPrograms.runAndWait(supervisor, TestPrograms.shellScript("mkfifo $1", pipe));
    return pipe;
  }

  private static void awaitExit(String id) {
    ProcessHandle.of(Long.parseLong(id)).ifPresent(handle -> TestPrograms.await(handle.onExit()));
  }
}
