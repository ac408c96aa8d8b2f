package dev.drover.daemon;

import dev.drover.client.CommandClient.CommandSession;
import dev.drover.protocol.ClusterMessage;
import dev.drover.raft.AppendHistory;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;

/**
 * Adds lines to the cluster's configuration, as several operators do at the same time: reads it,
 * adds a line, and applies it on condition that it has not changed meanwhile. So the configuration
 * always contains all changes in their order.
 */
final class ConfigurationEditor {
  /** Lines are short, because each change encrypts, stores and parses all earlier ones again. */
  private static final String CHANGE_PREFIX = "#";

  private static final String INITIAL_CONFIGURATION = "cluster: fire\nnodes: [a, b, c]\n";
  private static final Duration PAUSE = Duration.ofMillis(20);
  private static final int OK = 0;
  private static final int REJECTED = 1;

  private final String name;
  private final CommandSession session;
  private final AppendHistory history;
  private String text = "";
  private String index = "";
  private int changeCount;
  private int unknownCount;

  /** Creates an editor with its own name and connections. */
  ConfigurationEditor(String name, CommandSession session, AppendHistory history) {
    this.name = name;
    this.session = session;
    this.history = history;
  }

  /** Returns the changes that a configuration contains, in their order. */
  static List<String> changes(String configuration) {
    return configuration
        .lines()
        .filter(line -> line.startsWith(CHANGE_PREFIX))
        .map(line -> line.substring(CHANGE_PREFIX.length()))
        .toList();
  }

  /**
   * Adds a change, and retries while other editors are faster; records the change in the history.
   */
  void addChange() {
    String entry = name + changeCount;
    changeCount++;
    try {
      ClusterMessage.CommandResponse answer = applyChange(entry);
      while (answer.exitCode() == REJECTED) {
        index = "";
        answer = applyChange(entry);
      }
      if (answer.exitCode() == OK) {
        history.recordAcknowledged(Long.parseLong(answer.text()), entry);
        text += CHANGE_PREFIX + entry + "\n";
        index = answer.text();
        return;
      }
    } catch (IOException e) {
      // the connection was closed during the change
    }
    // The change may have been applied or not: read the configuration again before the next one.
    unknownCount++;
    index = "";
  }

  private ClusterMessage.CommandResponse applyChange(String entry) throws IOException {
    while (index.isEmpty() && !Thread.currentThread().isInterrupted()) {
      try {
        readConfiguration();
      } catch (IOException noLeader) {
        LockSupport.parkNanos(PAUSE.toNanos());
      }
    }
    return session.sendRaw(
        "config-apply",
        Map.of(
            "expected", index, "name", "fire.yaml", "text", text + CHANGE_PREFIX + entry + "\n"));
  }

  /**
   * Reads the index first, so that a change between both requests is detected when the
   * configuration is applied.
   */
  private void readConfiguration() throws IOException {
    String at = request("config-index");
    String read = request("config-show");
    history.recordRead(changes(read));
    text = read.isEmpty() ? INITIAL_CONFIGURATION : read;
    index = at;
  }

  private String request(String verb) throws IOException {
    ClusterMessage.CommandResponse answer = session.sendRaw(verb, Map.of());
    if (answer.exitCode() != OK) {
      throw new IOException(answer.text());
    }
    return answer.text();
  }

  String name() {
    return name;
  }

  /** Returns the number of changes with an unknown result. */
  int unknownCount() {
    return unknownCount;
  }
}
