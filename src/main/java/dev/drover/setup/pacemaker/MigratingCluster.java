package dev.drover.setup.pacemaker;

import dev.drover.change.ClusterBackup;
import dev.drover.change.ConfigurationTextReader;
import dev.drover.change.FailedCommandException;
import dev.drover.change.Polling;
import dev.drover.client.CommandClient.CommandSession;
import dev.drover.model.config.MigrationPhase;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import dev.drover.protocol.OperatorRequest;
import dev.drover.protocol.OperatorRequest.ExportMigrationState;
import dev.drover.protocol.OperatorRequest.OverrideConfiguration;
import dev.drover.state.ClusterStateMachine;
import dev.drover.state.ConfigurationOverride;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

/** Sends the requests of a migration to a running Drover cluster. */
public final class MigratingCluster implements AutoCloseable {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
  private static final int MAX_POLLS = 240;

  private final CommandSession session;

  public MigratingCluster(CommandSession session) {
    this.session = session;
  }

  public CommandSession session() {
    return session;
  }

  /** Asks the cluster something. */
  @FunctionalInterface
  public interface Query<T> {
    T run() throws IOException;
  }

  /** Repeats a query for up to two minutes until its result is final, and returns the last one. */
  public static <T> T poll(Query<T> query, Predicate<T> isFinal) throws IOException {
    T result = query.run();
    for (int i = 0; i < MAX_POLLS && !isFinal.test(result); i++) {
      Polling.pause(POLL_INTERVAL);
      result = query.run();
    }
    return result;
  }

  /** Returns the failure of a command that does not apply in this state. */
  public static FailedCommandException rejection(String reason) {
    return new FailedCommandException(reason);
  }

  /** Returns the names of the nodes that are online. */
  public static List<String> onlineNodes(ClusterState state) {
    return state.status().nodes().stream()
        .filter(NodeState::belongsToCluster)
        .map(NodeState::name)
        .toList();
  }

  /** Sends a command that must succeed, and returns the text of its response. */
  public String send(OperatorRequest request) throws IOException {
    return FailedCommandException.requireSuccess(session.send(request)).text();
  }

  /** Reads the configuration, the overrides and the status. */
  public ClusterStateMachine read() throws IOException {
    ClusterStateMachine copy = new ClusterStateMachine(ConfigurationTextReader::read);
    copy.restore(ClusterBackup.snapshotIn(session.send(new ExportMigrationState())));
    return copy;
  }

  /** Ends all management and fencing. As an override, this outlasts any file that is applied. */
  public void startMigration() throws IOException {
    send(
        new OverrideConfiguration(
            new ConfigurationOverride(
                ConfigurationOverride.Kind.CLUSTER_OPTION,
                "",
                MigrationPhase.OPTION,
                MigrationPhase.STARTED.text())));
  }

  @Override
  public void close() {
    session.close();
  }
}
