package dev.drover.daemon.alerts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.daemon.core.DaemonLogger;
import dev.drover.daemon.core.StartTimeCheck;
import dev.drover.executor.process.ProgramRunner.Program;
import dev.drover.executor.process.ProgramRunner.ProgramResult;
import dev.drover.executor.process.ProgramRunner.ProgramResult.EndKind;
import dev.drover.format.InputException;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.AgentId;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.TaskName;
import dev.drover.state.ClusterStateSnapshot.FencingRecord;
import dev.drover.state.LogEntry;
import dev.drover.state.OperationHistoryWriter.HistoryEntry;
import dev.drover.state.PlannedOperation;
import dev.drover.state.StatusDraft;
import dev.drover.state.StatusPatch;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AlertSenderTest {
  private static final Instant NOW = Instant.parse("2026-03-01T03:04:05.678901Z");

  private final List<Program> started = new ArrayList<>();
  private final StringWriter log = new StringWriter();
  private Executor preparation = Runnable::run;
  private ProgramResult result = new ProgramResult(EndKind.EXITED, 0, "", "", Duration.ZERO);
  private ClusterState state;

  private AlertSender sender(String alerts) throws InputException {
    state = ClusterFileReader.read("nodes: {a: {id: 1}, b: {id: 2}}\nalerts:\n" + alerts, "c.yaml");
    return new AlertSender(
        state::configuration,
        (program, whenEnded) -> {
          started.add(program);
          whenEnded.accept(result);
          return () -> {};
        },
        preparation,
        () -> {},
        InstantSource.fixed(NOW),
        new StartTimeCheck(InstantSource.fixed(NOW), InstantSource.fixed(NOW)),
        new DaemonLogger(new PrintWriter(log)));
  }

  /** Returns the variables of the programs that were called, without time and version. */
  private String calls() {
    String calls =
        started.stream()
            .map(program -> {
              Map<String, String> variables = new TreeMap<>(program.environment());
              variables.keySet().removeIf(name -> name.matches("PATH|.*(timestamp|version).*"));
              return program.command().get(0) + " " + variables;
            })
            .collect(Collectors.joining("\n"))
            .replace("CRM_alert_", "");
    started.clear();
    return calls;
  }

  private static PlannedOperation operation(String task, long intervalMs, int expected) {
    return new PlannedOperation(
        "a",
        false,
        HistoryEntry.simple(
            "web",
            "web",
            new AgentId("ocf", "acme", "web"),
            TaskName.of(task),
            intervalMs,
            expected),
        false,
        null,
        false,
        Map.of());
  }

  private void change(AlertSender sender, boolean isLeader, Instant time, String attribute) {
    StatusDraft draft = new StatusDraft(state);
    draft.node("b").attributes().put(attribute, "1");
    ClusterState changed = draft.toState();
    sender.entryApplied(
        new LogEntry.StatusChange(
            StatusPatch.between(state.status(), changed.status()),
            List.of(),
            List.of(new FencingRecord("b", "off", false, "a", "no answer", time.toEpochMilli())),
            time.toEpochMilli(),
            List.of(),
            null),
        state,
        isLeader);
    state = changed;
  }

  @Test
  void callsProgramForEachRecipient() throws InputException {
    AlertSender sender =
        sender("  - {alert: mail, path: /bin/mail, recipients: [ann, bob], parameters: {from: x}}");
    sender.nodeChanged("b", false);
    assertEquals(
        """
        /bin/mail {desc=lost, kind=node, node=b, node_sequence=1, nodeid=2, recipient=ann, from=x}
        /bin/mail {desc=lost, kind=node, node=b, node_sequence=2, nodeid=2, recipient=bob, from=x}\
        """,
        calls());
  }

  @Test
  void readsSecretFileForEachCall(@TempDir Path folder) throws InputException, IOException {
    Path file = folder.resolve("mail");
    AlertSender sender =
        sender(
            "  - {alert: mail, path: /bin/mail, parameters: {password: 'secret-file:"
                + file
                + "'}}");
    sender.nodeChanged("b", false);
    assertThat(calls()).contains("/bin/mail").doesNotContain("password");
    assertThat(log.toString()).contains("alert mail: cannot read `password`");

    Files.writeString(file, "hunter22\n");
    sender.nodeChanged("b", true);
    assertThat(calls()).contains("password=hunter22");
  }

  @Test
  void readsNoSecretFileOnTheEventLoop(@TempDir Path folder) throws InputException, IOException {
    Path file = folder.resolve("mail");
    List<Runnable> postponed = new ArrayList<>();
    preparation = postponed::add;
    sender(
            "  - {alert: mail, path: /bin/mail, parameters: {password: 'secret-file:%s'}}"
                .formatted(file))
        .nodeChanged("b", false);

    Files.writeString(file, "hunter22\n");
    postponed.forEach(Runnable::run);

    assertThat(calls()).contains("password=hunter22");
  }

  @Test
  void describesOperationsButNotUsualProbes() throws InputException {
    AlertSender sender = sender("  - {alert: log, path: /bin/log}");
    sender.operationEnded(
        operation("monitor", 0, 7), OperationResult.exited(7), Duration.ofMillis(3));
    assertEquals("", calls());
    sender.operationEnded(
        operation("start", 0, 0),
        new OperationResult(OperationResult.TIMEOUT, 1, ""),
        Duration.ofMillis(3));
    assertEquals(
        "/bin/log {desc=Timed Out, exec_time=3, interval=0, kind=resource, node=a,"
            + " node_sequence=1, rc=1, recipient=, rsc=web, status=2, target_rc=0, task=start}",
        calls());
  }

  @Test
  void reportsFencingOnceAndNotAgainAfterRestart() throws InputException {
    AlertSender sender = sender("  - {alert: log, path: /bin/log}");
    change(sender, false, NOW.minusSeconds(1), "x");
    assertEquals("", calls());
    change(sender, false, NOW, "y");
    assertEquals(
        "/bin/log {desc=Operation off of b for a: Error (no answer), kind=fencing, node=b,"
            + " node_sequence=1, rc=1, recipient=, task=st_notify_fence}",
        calls());
  }

  @Test
  void onlyLeaderReportsSelectedAttributes() throws InputException {
    AlertSender sender =
        sender("  - {alert: log, path: /bin/log, select: attributes, attributes: [load]}");
    change(sender, true, NOW, "other");
    change(sender, false, NOW, "load");
    assertEquals("", calls());
    AlertSender ofLeader =
        sender("  - {alert: log, path: /bin/log, select: attributes, attributes: [load]}");
    change(ofLeader, true, NOW, "load");
    assertEquals(
        "/bin/log {attribute_name=load, attribute_value=1, kind=attribute, node=b,"
            + " node_sequence=1, nodeid=2, recipient=}",
        calls());
  }

  @ParameterizedTest
  @CsvSource({
    "'#health-smart', 1",
    "'#health-cpu', 1",
    "'#anything', 1",
    "'#failure-times-web', 0",
    "'#vote-needed', 0",
    "'#node-unfenced', 0",
    "'#digests-all', 0"
  })
  void reportsAllAttributesExceptDroversOwn(String attribute, int calls) throws InputException {
    change(sender("  - {alert: log, path: /bin/log, select: attributes}"), true, NOW, attribute);
    assertEquals(calls, started.size());
  }

  @Test
  void usesOptionsOfRecipientBeforeThoseOfProgram() throws InputException {
    AlertSender sender =
        sender(
            """
              - alert: log
                path: /bin/log
                options: {timeout: 5s, timestamp-format: '%Y %H:%M:%S.%3N %%'}
                recipients:
                  - ann
                  - {recipient: bob, options: {timeout: 7s}}
                  - {recipient: eve, options: {enabled: false}}
            """);
    sender.nodeChanged("b", true);
    assertEquals(
        List.of(Duration.ofSeconds(5), Duration.ofSeconds(7)),
        started.stream().map(Program::timeout).toList());
    Map<String, String> environment = started.get(0).environment();
    assertTrue(
        environment.get("CRM_alert_timestamp").matches("2026 \\d\\d:04:05.678 %"),
        environment.toString());
    assertEquals("678901", environment.get("CRM_alert_timestamp_usec"));
    assertEquals(
        String.valueOf(NOW.getEpochSecond()), environment.get("CRM_alert_timestamp_epoch"));
  }

  @Test
  void logsFailure() throws InputException {
    result = new ProgramResult(EndKind.TIMED_OUT, -1, "", "secret", Duration.ZERO);
    sender("  - {alert: log, path: /bin/log}").nodeChanged("b", true);
    assertEquals("alert log failed for node of b (timed out)\n", log.toString());
  }
}
