package dev.drover.daemon.noquorum;

import dev.drover.controller.dispatch.EventLine;
import dev.drover.state.EventFact.Kind;
import dev.drover.state.EventRetention;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Keeps the events of the operations that a node runs without a leader, for timelines. */
public final class LocalEvents {
  /** An event, and when it was noted. */
  public record Entry(Instant time, EventLine line) {}

  private final String node;
  private final List<Entry> entries = new ArrayList<>();
  private boolean isComplete = true;

  LocalEvents(String node) {
    this.node = node;
  }

  void add(EventLine line, Instant now) {
    if (!node.equals(line.fact().node())) {
      return;
    }
    Kind kind = line.fact().kind();
    isComplete &=
        entries.size() < EventRetention.MAX_EVENTS
            && kind != Kind.BOOTED
            && kind != Kind.DAEMON_STARTED;
    if (isComplete && (kind == Kind.OPERATION_REQUESTED || kind == Kind.OPERATION_ENDED)) {
      entries.add(new Entry(now, line));
    }
  }

  /** Returns the events; empty if there were too many, or if an earlier daemon has missed some. */
  Optional<List<Entry>> findAll() {
    return isComplete ? Optional.of(List.copyOf(entries)) : Optional.empty();
  }
}
