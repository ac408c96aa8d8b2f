package dev.drover.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.executor.NonReloadableParameters;
import dev.drover.format.yaml.ClusterFiles;
import dev.drover.model.AgentId;
import dev.drover.model.plan.PlannedAgentCall;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.state.ClusterStateMachine.EntryResult;
import dev.drover.state.ClusterStateSnapshot;
import dev.drover.state.ConfigurationOverride;
import dev.drover.state.LogEntry;
import dev.drover.state.OperationHistoryWriter;
import dev.drover.state.PlannedOperation;
import dev.drover.state.StatusPatch;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that encoded data can be decoded, and that invalid data is rejected. */
class MessageCodecTest {
  private static final LeaderToken TOKEN = new LeaderToken(2, 7, 11);
  private static final OperationAssignment ASSIGNMENT =
      new OperationAssignment(
          TOKEN,
          3,
          new PlannedOperation(
              "quay",
              false,
              new OperationHistoryWriter.HistoryEntry(
                  "web",
                  "web",
                  new AgentId("ocf", "heartbeat", "Dummy"),
                  Task.START,
                  0,
                  0,
                  null,
                  null,
                  null),
              false,
              null,
              true,
              Map.of("op-digest", "abc")),
          new PlannedAgentCall(
              new AgentId("ocf", "heartbeat", "Dummy"),
              Map.of("state", "/run/x"),
              Map.of("timeout", "20"),
              0,
              20_000,
              "abc",
              null));

  static Stream<ClusterMessage> messages() {
    OperationReport operationReport =
        new OperationReport(9, true, ASSIGNMENT, OperationResult.exited(7));
    OperationReport reloads =
        new OperationReport(
            10,
            false,
            ASSIGNMENT,
            OperationResult.exited(0),
            new NonReloadableParameters(List.of("ip", "nic")),
            null,
            null);
    FencingAssignment fencing =
        new FencingAssignment(TOKEN, 4, "dock", "off", 1500, 2, 60_000, null);
    return Stream.of(
        new ClusterMessage.LeaderAnnouncement(TOKEN),
        new ClusterMessage.NodeReportMessage(
            new NodeReport("quay", "b1", List.of(ASSIGNMENT), List.of(operationReport))),
        new ClusterMessage.OperationAssignmentMessage(ASSIGNMENT),
        new ClusterMessage.OperationResultMessage(operationReport),
        new ClusterMessage.OperationResultMessage(reloads),
        new ClusterMessage.ResultsCommitted(9),
        new ClusterMessage.FencingAssignmentMessage(fencing),
        new ClusterMessage.FencingResultMessage(fencing, false, "no device", null, null),
        new ClusterMessage.ShutdownRequest("quay"),
        new ClusterMessage.ShutdownConfirmation("quay", true),
        new ClusterMessage.LogStatus(
            "quay", 3, "6c2f", true, false, true, MessageCodec.VERSION, false),
        new ClusterMessage.CommandRequest(1, "ann", "status", Map.of("as", "json")),
        new ClusterMessage.CommandResponse(1, 0, "text"),
        new ClusterMessage.LeaseGrant(TOKEN, 5, 0, true),
        new ClusterMessage.LeaseRequest("quay", "b1", 6, 5, 25_000, true),
        new ClusterMessage.FencedNotice(TOKEN),
        new ClusterMessage.FencingCancellation(fencing));
  }

  @ParameterizedTest
  @MethodSource("messages")
  void decodesEncodedMessage(ClusterMessage message) throws IOException {
    assertEquals(
        message,
        MessageCodec.decodeMessage(MessageCodec.kindOf(message), MessageCodec.encode(message)));
  }

  static Stream<LogEntry> entries() throws Exception {
    ClusterState state = ClusterFiles.read(Path.of("scenarios/validator-pair/cluster.yaml"));
    return Stream.of(
        new LogEntry.ConfigurationChange(4, "a.yaml", "nodes: [a]", "ann", 0, null),
        new LogEntry.OverrideChange(
            List.of(
                new ConfigurationOverride(
                    ConfigurationOverride.Kind.LOCATION, "web", "quay", "INFINITY")),
            "ann",
            5),
        new LogEntry.StatusChange(
            StatusPatch.between(ClusterStateSnapshot.empty().status(), state.status()),
            List.of("x"),
            5),
        new LogEntry.RulesChange(-1, Map.of("1-assess/a.drl", "rule"), "ann", 0));
  }

  @ParameterizedTest
  @MethodSource("entries")
  void decodesEncodedLogEntry(LogEntry entry) throws IOException {
    assertEquals(entry, MessageCodec.decodeEntry(MessageCodec.encode(entry)));
  }

  @Test
  void decodesEncodedSnapshotAndEntryResult() throws Exception {
    ClusterStateSnapshot stateSnapshot = ClusterStateSnapshot.empty();
    assertEquals(stateSnapshot, MessageCodec.decodeSnapshot(MessageCodec.encode(stateSnapshot)));
    EntryResult entryResult = new EntryResult(false, 4, "no");
    assertEquals(entryResult, MessageCodec.decodeEntryResult(MessageCodec.encode(entryResult)));
  }

  @Test
  void fencingAssignmentOfOlderMemberHasNoLevels() throws IOException {
    List<List<String>> levels = List.of(List.of("left", "right"), List.of("ipmi"));
    FencingAssignment sent = new FencingAssignment(TOKEN, 4, "n", "off", 1500, 2, 60_000, levels);
    String text =
        new String(
            MessageCodec.encode(new ClusterMessage.FencingAssignmentMessage(sent)),
            StandardCharsets.UTF_8);
    String field = ",\"levels\":[[\"left\",\"right\"],[\"ipmi\"]]";
    assertTrue(text.contains(field), text);
    assertEquals(levels, decodeFencing(text).levels());
    FencingAssignment returned = decodeFencing(text.replace(field, ""));
    assertNull(returned.levels());
    assertEquals(sent, returned, "the leader finds the fencing by the assignment in its result");
    assertEquals(sent.hashCode(), returned.hashCode());
  }

  @Test
  void skippableDelayIsOptionalAndNeverLongerThanTheDelay() throws IOException {
    FencingAssignment sent =
        new FencingAssignment(TOKEN, 4, "n", "off", 1500, 2, 60_000, null)
            .withSkippableDelay(Duration.ofSeconds(1));
    String text =
        new String(
            MessageCodec.encode(new ClusterMessage.FencingAssignmentMessage(sent)),
            StandardCharsets.UTF_8);
    String field = ",\"skippableDelayMs\":1000";
    assertEquals(Duration.ofSeconds(1), decodeFencing(text).skippableDelay());
    for (String other : List.of("", field.replace("1000", "1501"), field.replace("1000", "-1"))) {
      FencingAssignment received = decodeFencing(text.replace(field, other));
      assertEquals(Duration.ZERO, received.skippableDelay());
      assertEquals(sent, received);
    }
  }

  private static FencingAssignment decodeFencing(String text) throws IOException {
    return ((ClusterMessage.FencingAssignmentMessage) MessageCodec.decodeMessage(6, json(text)))
        .assignment();
  }

  @Test
  void acceptsMessageWithoutProtocolVersion() throws IOException {
    ClusterMessage.LogStatus logStatus =
        (ClusterMessage.LogStatus)
            MessageCodec.decodeMessage(
                10,
                json(
                    """
                    {"node": "quay", "epoch": 3, "group": "6c2f", "open": true, "asks": false,
                     "founded": true}\
                    """));
    assertNull(logStatus.protocolVersion());
    ClusterMessage.NodeReportMessage report =
        (ClusterMessage.NodeReportMessage)
            MessageCodec.decodeMessage(
                2,
                json(
                    """
                    {"report": {"node": "quay", "boot": "b1", "underWay": [], "finished": []}}\
                    """));
    assertNull(report.protocolVersion());
  }

  @Test
  void rejectsInvalidMessage() {
    assertThrows(IOException.class, () -> MessageCodec.decodeMessage(0, new byte[0]));
    assertThrows(IOException.class, () -> MessageCodec.decodeMessage(99, json("{}")));
    assertThrows(IOException.class, () -> MessageCodec.decodeMessage(1, json("{}")));
    assertThrows(
        IOException.class, () -> MessageCodec.decodeMessage(5, json("{\"serial\": \"nine\"}")));
    assertThrows(IOException.class, () -> MessageCodec.decodeEntry(new byte[0]));
    assertThrows(IOException.class, () -> MessageCodec.decodeMessage(1, json("[".repeat(1000))));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "null",
        "{\"number\": 1, \"by\": null, \"verb\": \"x\", \"words\": {}}",
        "{\"number\": 1, \"by\": \"ann\", \"verb\": \"x\", \"words\": null}",
        "{\"number\": 1, \"by\": \"ann\", \"verb\": \"x\", \"words\": {\"as\": null}}",
        "{\"number\": null, \"by\": \"ann\", \"verb\": \"x\", \"words\": {}}",
        "{\"number\": 1, \"by\": \"ann\", \"verb\": \"x\", \"words\": {}} and more"
      })
  void rejectsNullForRequiredField(String ask) {
    IOException refused =
        assertThrows(IOException.class, () -> MessageCodec.decodeMessage(11, json(ask)));
    assertTrue(
        String.valueOf(refused.getMessage()).matches("(?s).*(null|nrecognized token).*"),
        refused.getMessage());
  }

  @Test
  void rejectsInvalidNamesOfParameters() {
    ClusterMessage original =
        new ClusterMessage.OperationResultMessage(
            new OperationReport(
                9,
                false,
                ASSIGNMENT,
                OperationResult.exited(0),
                new NonReloadableParameters(List.of("ip")),
                null,
                null));
    String text = new String(MessageCodec.encode(original), StandardCharsets.UTF_8);
    assertTrue(text.contains("[\"ip\"]"), text);
    for (String names : List.of("[\"two words\"]", "[null]", "null")) {
      byte[] invalid = json(text.replace("[\"ip\"]", names));
      assertThrows(
          IOException.class,
          () -> MessageCodec.decodeMessage(MessageCodec.kindOf(original), invalid),
          names);
    }
  }

  @Test
  void rejectsNestedNull() {
    byte[] report =
        json(
            "{\"report\": {\"node\": \"a\", \"boot\": \"1\", \"underWay\": [null], \"finished\":"
                + " []}}");
    assertThrows(IOException.class, () -> MessageCodec.decodeMessage(2, report));
    byte[] lead = json("{\"token\": null}");
    assertThrows(IOException.class, () -> MessageCodec.decodeMessage(1, lead));
  }

  private static byte[] json(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  @ParameterizedTest
  @ValueSource(strings = {"reload-agent", "stonith", "backup", " START", ""})
  void taskIsSentAsItsText(String text) throws IOException {
    ClusterMessage start = new ClusterMessage.OperationAssignmentMessage(ASSIGNMENT);
    String json =
        new String(MessageCodec.encode(start), StandardCharsets.UTF_8)
            .replace("\"task\":\"start\"", "\"task\":\"" + text + "\"");
    ClusterMessage decoded =
        MessageCodec.decodeMessage(
            MessageCodec.kindOf(start), json.getBytes(StandardCharsets.UTF_8));
    assertEquals(
        TaskName.of(text),
        ((ClusterMessage.OperationAssignmentMessage) decoded)
            .assignment()
            .operation()
            .entry()
            .task());
    assertEquals(json, new String(MessageCodec.encode(decoded), StandardCharsets.UTF_8));
  }
}
