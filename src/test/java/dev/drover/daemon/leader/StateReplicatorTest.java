package dev.drover.daemon.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.controller.dispatch.EventLine;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.ReportedClusterStatus;
import dev.drover.model.status.ResourceHistory;
import dev.drover.protocol.MessageCodec;
import dev.drover.state.ClusterStateMachine;
import dev.drover.state.ClusterStateSnapshot.ClusterEvent;
import dev.drover.state.ClusterStateSnapshot.FencingRecord;
import dev.drover.state.LogEntry;
import dev.drover.state.StatusDraft;
import dev.drover.state.StatusPatch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Shows how changes are split into log entries, and that actions wait for their commit. */
class StateReplicatorTest {
  private static final int MAX_LOG_ENTRY_BYTES = 1 << 20;

  private final ClusterStateMachine stateMachine =
      new ClusterStateMachine((name, text) -> {
        throw new IllegalArgumentException("nothing is configured here");
      });
  private final List<String> events = new ArrayList<>();
  private int entries;
  private int maxEntryBytes = MAX_LOG_ENTRY_BYTES;
  private final StateReplicator stateReplicator =
      new StateReplicator(
          Runnable::run,
          InstantSource.fixed(Instant.EPOCH),
          this::append,
          stateMachine.state().status(),
          new StateReplicator.CommitListener() {
            @Override
            public void statusCommitted(
                ReportedClusterStatus status,
                List<EventLine> eventLines,
                Map<String, Long> results) {
              events.add("written");
            }

            @Override
            public void appendFailed(Throwable problem) {
              events.add(String.valueOf(problem.getMessage()));
            }
          });

  private CompletableFuture<?> append(byte[] entry) {
    if (entry.length > maxEntryBytes) {
      throw new IllegalArgumentException("an entry of `" + entry.length + "` bytes");
    }
    try {
      stateMachine.apply(++entries, MessageCodec.decodeEntry(entry));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return CompletableFuture.completedFuture(null);
  }

  private static ClusterState withNodes(ClusterState before, int nodes, int length) {
    StatusDraft draft = new StatusDraft(before);
    for (int i = 0; i < nodes; i++) {
      draft.node("n" + i).markOnline();
      draft.node("n" + i).attributes().put("big", "x".repeat(length));
    }
    return draft.toState();
  }

  @Test
  void largeChangeIsSplit() {
    ClusterState state = withNodes(stateMachine.state(), 90, 100_000);
    List<String> texts = IntStream.range(0, 900).mapToObj(i -> i + "y".repeat(2000)).toList();
    stateReplicator.sendAfterCommit(() -> events.add("sent"));
    stateReplicator.append(state, texts.stream().map(EventLine::info).toList());
    assertEquals(List.of("written", "sent"), events);
    assertEquals(state.status(), stateMachine.snapshot().status());
    assertEquals(texts, stateMachine.snapshot().events().stream().map(ClusterEvent::text).toList());
    assertTrue(entries > 20, () -> "in " + entries + " entries");
  }

  @Test
  void smallChangeIsOneEntry() {
    ClusterState state = withNodes(stateMachine.state(), 90, 1000);
    FencingRecord record = new FencingRecord("n1", "off", true, "n2", "by power", 1);
    stateReplicator.addFencingRecord(record);
    stateReplicator.append(state, List.of(EventLine.info("a"), EventLine.info("b")));
    assertEquals(1, entries);
    assertEquals(List.of(record), stateMachine.snapshot().fencingRecords());
    assertEquals(state.status(), stateMachine.snapshot().status());
  }

  @Test
  void nothingIsSentAfterAppendFails() {
    maxEntryBytes = 1000;
    ClusterState state = withNodes(stateMachine.state(), 1, 2000);
    stateReplicator.sendAfterCommit(() -> events.add("sent"));
    stateReplicator.append(state, List.of());
    maxEntryBytes = MAX_LOG_ENTRY_BYTES;
    stateReplicator.append(state, List.of(EventLine.info("later")));
    assertEquals(2, events.size(), events::toString);
    assertTrue(events.stream().allMatch(each -> each.contains("an entry of `")), events::toString);
    assertEquals(0, entries);
  }

  @Test
  void historiesOfOneNodeAreSplit() {
    NodeState node = withNodes(stateMachine.state(), 1, 1).status().nodes().get(0);
    List<ResourceHistory> histories =
        IntStream.range(0, 9)
            .mapToObj(i -> new ResourceHistory("r" + i, null, Map.of(), List.of()))
            .toList();
    NodeState full =
        new NodeState(
            node.id(),
            node.name(),
            node.remote(),
            node.membershipStatus(),
            node.daemonStatus(),
            node.join(),
            node.expected(),
            node.flags(),
            node.attributes(),
            node.utilization(),
            histories,
            Map.of());
    ReportedClusterStatus empty = stateMachine.snapshot().status();
    ReportedClusterStatus after =
        new ReportedClusterStatus(true, null, null, List.of(full), List.of());
    LogEntry.StatusChange whole =
        new LogEntry.StatusChange(StatusPatch.between(empty, after), List.of("line"), 0);
    List<LogEntry.StatusChange> halves = whole.split();
    assertEquals(2, halves.size());
    ReportedClusterStatus merged = empty;
    for (LogEntry.StatusChange half : halves) {
      assertTrue(MessageCodec.encode(half).length < MessageCodec.encode(whole).length);
      merged = half.patch().applyTo(merged);
    }
    assertEquals(after, merged);
  }
}
