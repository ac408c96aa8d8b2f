package dev.drover.executor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.drover.executor.ReloadSupportCache.ReloadSupport;
import dev.drover.executor.local.LocalAgentRunner;
import dev.drover.executor.process.ProgramRegistry;
import dev.drover.executor.process.ProgramRunner;
import dev.drover.executor.process.ProgramRunner.Program;
import dev.drover.executor.process.ProgramRunner.ProgramResult;
import dev.drover.executor.process.TestPrograms;
import dev.drover.format.xml.InvalidMetadataException;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.Task;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the metadata requests to agents, and their effect on operations. */
class ReloadSupportCacheTest {
  private static final NonReloadableParameters PORT = new NonReloadableParameters(List.of("port"));

  @TempDir Path ocfRoot;

  /** All programs that have started and not ended. */
  private final List<RunningProgram> runningPrograms = new ArrayList<>();

  private final List<AgentResult> agentResults = new ArrayList<>();

  /** All logged warnings. */
  private final List<String> warnings = new ArrayList<>();

  private final ReloadSupportCache reloadSupportCache =
      new ReloadSupportCache(
          this::startProgram, ReloadSupportCacheTest::parseMetadata, warnings::add);

  private Path file;
  private OcfAgent agent;

  private record RunningProgram(Program program, Consumer<ProgramResult> whenEnded) {
    private String task() {
      return program.command().get(1);
    }
  }

  @BeforeEach
  void installAgent() {
    file = TestPrograms.writeExecutable(ocfRoot.resolve("resource.d/test/thing"), "#!/bin/sh\n");
    agent = new OcfAgent(ocfRoot, null, this::startProgram, reloadSupportCache);
  }

  /** Parses metadata, which contain only the reload task in this test. */
  private static Optional<ReloadSupport> parseMetadata(String agent, String text)
      throws InvalidMetadataException {
    if (text.equals("usage")) {
      throw new InvalidMetadataException("metadata of " + agent + ": found `usage`, expected XML");
    }
    return text.isEmpty() ? Optional.empty() : Optional.of(new ReloadSupport(text.strip(), PORT));
  }

  private ProgramRunner.RunningProgram startProgram(
      Program program, Consumer<ProgramResult> whenEnded) {
    RunningProgram run = new RunningProgram(program, whenEnded);
    runningPrograms.add(run);
    return () -> {
      if (runningPrograms.remove(run)) {
        whenEnded.accept(
            new ProgramResult(ProgramResult.EndKind.CANCELLED, -1, "", "", Duration.ZERO));
      }
    };
  }

  private ResourceAgent.RunningCall startTask(String task) {
    return agent.start(TestAgentCalls.create(TestAgentCalls.OCF, task), agentResults::add);
  }

  private List<String> runningTasks() {
    return runningPrograms.stream().map(RunningProgram::task).toList();
  }

  private void endProgram(String task, ProgramResult.EndKind endKind, int code, String output) {
    RunningProgram run =
        runningPrograms.stream().filter(each -> each.task().equals(task)).findFirst().orElseThrow();
    runningPrograms.remove(run);
    run.whenEnded().accept(new ProgramResult(endKind, code, output, "", Duration.ZERO));
  }

  private void endProgram(String task, int code) {
    endProgram(task, ProgramResult.EndKind.EXITED, code, "");
  }

  private void answerMetadata(String output) {
    endProgram("meta-data", ProgramResult.EndKind.EXITED, 0, output);
  }

  private AgentResult takeResult() {
    assertEquals(1, agentResults.size(), agentResults::toString);
    return agentResults.remove(0);
  }

  @Test
  void addsNonReloadableParametersToResult() {
    startTask("start");
    assertEquals(
        List.of("meta-data", "start"), runningTasks(), "both programs run at the same time");
    answerMetadata("reload-agent");
    assertEquals(List.of(), agentResults);
    endProgram("start", 0);
    AgentResult started = takeResult();
    assertEquals(PORT, started.nonReloadableParameters());
    assertEquals(OperationResult.exited(0), started.operationResult());
  }

  @Test
  void requestsMetadataOncePerFileVersion() throws IOException {
    startTask("monitor");
    startTask("start");
    assertEquals(List.of("meta-data", "monitor", "start"), runningTasks());
    answerMetadata("reload-agent");
    endProgram("monitor", 7);
    endProgram("start", 0);
    agentResults.clear();
    startTask("promote");
    assertEquals(List.of("promote"), runningTasks());
    endProgram("promote", 0);
    assertEquals(PORT, takeResult().nonReloadableParameters());
    Files.setLastModifiedTime(file, FileTime.fromMillis(1_000));
    startTask("start");
    assertEquals(List.of("meta-data", "start"), runningTasks());
    answerMetadata("");
    endProgram("start", 0);
    assertNull(takeResult().nonReloadableParameters(), "the new version cannot reload");
  }

  @Test
  void requestsMetadataWithoutResource() {
    startTask("start");
    Program program = runningPrograms.get(0).program();
    Map<String, String> environment = program.environment();
    assertEquals(List.of(file.toString(), "meta-data"), program.command());
    assertEquals(ReloadSupportCache.TIMEOUT, program.timeout());
    assertEquals("thing", environment.get("OCF_RESOURCE_INSTANCE"));
    assertFalse(environment.containsKey("DROVER_RESOURCE"), environment::toString);
  }

  @Test
  void requestsNoMetadataForOperationsWithoutParameters() {
    for (String task : List.of("stop", "notify", "migrate_to", "validate-all", "meta-data")) {
      startTask(task);
      assertEquals(List.of(task), runningTasks());
      endProgram(task, 0);
      assertNull(takeResult().nonReloadableParameters(), task);
    }
    AgentCall monitor =
        new AgentCall(
            TestAgentCalls.OCF,
            "web",
            Task.MONITOR,
            Duration.ofSeconds(10),
            TestPrograms.LONG_TIMEOUT,
            Map.of(),
            Map.of());
    agent.start(monitor, agentResults::add);
    assertEquals(List.of("monitor"), runningTasks(), "a recurring monitor needs no metadata");
  }

  @Test
  void reportsFailureWithoutWaitingForMetadata() {
    startTask("start");
    endProgram("start", 1);
    assertEquals(OperationResult.exited(1), takeResult().operationResult());
  }

  @Test
  void waitsForMetadataUntilCancelled() {
    ResourceAgent.RunningCall start = startTask("start");
    endProgram("start", 0);
    assertEquals(List.of(), agentResults);
    start.cancel();
    AgentResult started = takeResult();
    assertEquals(OperationResult.exited(0), started.operationResult());
    assertNull(started.nonReloadableParameters());
    answerMetadata("reload-agent");
    assertEquals(List.of(), agentResults);
  }

  @Test
  void retriesMetadataRequestWithoutWaiting() {
    startTask("start");
    endProgram("start", 0);
    endProgram("meta-data", ProgramResult.EndKind.TIMED_OUT, -1, "reload-agent");
    assertNull(takeResult().nonReloadableParameters());
    startTask("promote");
    assertEquals(List.of("meta-data", "promote"), runningTasks());
    endProgram("promote", 0);
    assertNull(takeResult().nonReloadableParameters());
    startTask("demote");
    assertEquals(
        List.of("meta-data", "demote"), runningTasks(), "only one metadata request runs at a time");
    answerMetadata("reload-agent");
    endProgram("demote", 0);
    assertNull(
        takeResult().nonReloadableParameters(),
        "the metadata arrived after the start of the operation");
    startTask("promote");
    endProgram("promote", 0);
    assertEquals(PORT, takeResult().nonReloadableParameters());
  }

  private List<String> takeWarnings() {
    List<String> taken = List.copyOf(warnings);
    warnings.clear();
    return taken;
  }

  private String warningLine(String problem) {
    return "metadata of ocf:test:thing: "
        + problem
        + ": resources of `ocf:test:thing` are not reloaded but restarted when parameters change;"
        + " hint: check the output of `"
        + file
        + " meta-data`";
  }

  @Test
  void warnsOncePerFileVersionAboutInvalidMetadata() throws IOException {
    startTask("start");
    answerMetadata("usage");
    assertEquals(List.of(warningLine("found `usage`, expected XML")), takeWarnings());
    startTask("promote");
    assertEquals(List.of(), takeWarnings());
    Files.setLastModifiedTime(file, FileTime.fromMillis(1_000));
    startTask("start");
    endProgram("meta-data", 3);
    assertEquals(List.of(warningLine("found the exit code `3`, expected `0`")), takeWarnings());
  }

  @Test
  void warnsOnceAboutRepeatedMetadataTimeouts() {
    startTask("start");
    endProgram("meta-data", ProgramResult.EndKind.TIMED_OUT, -1, "");
    assertEquals(List.of(warningLine("found no answer within 5 s")), takeWarnings());
    startTask("promote");
    endProgram("meta-data", ProgramResult.EndKind.TIMED_OUT, -1, "");
    assertEquals(List.of(), takeWarnings());
  }

  @Test
  void doesNotWarnAboutAgentWithoutReloadOrCancelledRequest() throws IOException {
    startTask("start");
    answerMetadata("");
    assertEquals(List.of(), takeWarnings());
    Files.setLastModifiedTime(file, FileTime.fromMillis(1_000));
    startTask("start");
    endProgram("meta-data", ProgramResult.EndKind.CANCELLED, -1, "");
    assertEquals(List.of(), takeWarnings());
  }

  @Test
  void treatsAgentWithoutMetadataAsNonReloadable() {
    startTask("start");
    endProgram("meta-data", 3);
    endProgram("start", 0);
    assertNull(takeResult().nonReloadableParameters());
    startTask("promote");
    assertEquals(List.of("promote"), runningTasks());
  }

  @Test
  void usesReloadTaskOfAgent() {
    startTask("reload-agent");
    assertEquals(List.of("meta-data"), runningTasks());
    answerMetadata("reload");
    assertEquals(List.of("reload"), runningTasks());
    assertEquals(
        "reload", runningPrograms.get(0).program().environment().get("OCF_RESKEY_CRM_meta_name"));
    endProgram("reload", 0);
    assertEquals(PORT, takeResult().nonReloadableParameters());
  }

  @Test
  void usesReloadAgentTaskIfReloadSupportIsUnknown() {
    startTask("reload-agent");
    endProgram("meta-data", ProgramResult.EndKind.NOT_STARTED, -1, "");
    assertEquals(List.of("reload-agent"), runningTasks());
    endProgram("reload-agent", 3);
    assertEquals(OperationResult.exited(3), takeResult().operationResult());
  }

  @Test
  void neverStartsReloadThatWasCancelledBefore() {
    ResourceAgent.RunningCall reload = startTask("reload-agent");
    reload.cancel();
    reload.cancel();
    assertEquals(OperationResult.CANCELLED, takeResult().operationResult().status());
    answerMetadata("reload-agent");
    assertEquals(List.of(), runningTasks());
    assertEquals(List.of(), agentResults);
  }

  @Test
  void cancelsRunningReload() {
    ResourceAgent.RunningCall reload = startTask("reload-agent");
    answerMetadata("reload-agent");
    reload.cancel();
    assertEquals(OperationResult.CANCELLED, takeResult().operationResult().status());
    assertEquals(List.of(), runningTasks());
  }

  @Test
  void requestsNoMetadataFromMissingAgent() throws IOException {
    Files.delete(file);
    startTask("start");
    assertEquals(List.of(), runningTasks());
    assertEquals(5, takeResult().operationResult().exitCode());
  }

  @Test
  void localAgentsRequestMetadata() {
    TestPrograms.writeExecutable(
        file,
        """
        #!/bin/sh
        case "$1" in
          meta-data) echo reload-agent ;;
          *) exit 0 ;;
        esac
        """);
    try (LocalAgentRunner machine =
        new LocalAgentRunner(
            ocfRoot,
            null,
            ocfRoot,
            (agent, text) -> Optional.of(new ReloadSupport(text.strip(), PORT)),
            warnings::add,
            TestPrograms.LIMITS,
            ProgramRegistry.NONE)) {
      CompletableFuture<AgentResult> started = new CompletableFuture<>();
      machine.start(TestAgentCalls.create(TestAgentCalls.OCF, "start"), started::complete);
      assertEquals(PORT, TestPrograms.await(started).nonReloadableParameters());
    }
  }

  @Test
  void privateParameterIsMaskedEvenIfTheMetadataArriveLater() {
    ReloadSupportCache cache =
        new ReloadSupportCache(this::startProgram, new XmlReloadSupportReader(), warnings::add);
    AgentCall call =
        TestAgentCalls.create(TestAgentCalls.OCF, "stop")
            .withParameters(Map.of("pin", "4711-0815", "user", "annette"));
    new OcfAgent(ocfRoot, null, this::startProgram, cache).start(call, agentResults::add);
    String errors = "ocf-exit-reason:annette cannot log in with 4711-0815";
    runningPrograms
        .remove(0)
        .whenEnded()
        .accept(new ProgramResult(ProgramResult.EndKind.EXITED, 1, "", errors, Duration.ZERO));
    answerMetadata(
        "<resource-agent name='thing'><parameters><parameter name='pin' private='1'/><parameter name='user'/></parameters></resource-agent>");

    assertEquals("annette cannot log in with ***", agentResults.get(0).operationResult().reason());
    assertEquals(errors.replace("4711-0815", "***"), agentResults.get(0).errorOutput());
  }
}
