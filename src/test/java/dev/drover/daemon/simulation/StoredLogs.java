package dev.drover.daemon.simulation;

import dev.drover.change.ConfigurationTextReader;
import dev.drover.protocol.MessageCodec;
import dev.drover.raft.engine.GroupView;
import dev.drover.state.ClusterStateMachine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads what the log on a member's disk says, whatever its daemon has made of it. */
final class StoredLogs {
  private record Replay(List<GroupView.Entry> entries, ClusterStateMachine result) {}

  private final SimulatedCluster cluster;
  private final Map<String, Replay> replays = new HashMap<>();

  StoredLogs(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  /** Returns the result of all entries, whether they are committed or not. */
  ClusterStateMachine replay(String member) {
    List<GroupView.Entry> entries = cluster.raft.entriesOf(member);
    Replay known = replays.get(member);
    if (known == null || !startsWith(entries, known.entries())) {
      known =
          new Replay(
              List.of(),
              new ClusterStateMachine(
                  (name, text) -> ConfigurationTextReader.read(name, text, mistake -> {})));
    }
    try {
      for (GroupView.Entry entry : entries.subList(known.entries().size(), entries.size())) {
        known.result().apply(entry.index(), MessageCodec.decodeEntry(entry.content()));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    replays.put(member, new Replay(entries, known.result()));
    return known.result();
  }

  private static boolean startsWith(List<GroupView.Entry> all, List<GroupView.Entry> first) {
    return all.size() >= first.size() && all.subList(0, first.size()).equals(first);
  }
}
