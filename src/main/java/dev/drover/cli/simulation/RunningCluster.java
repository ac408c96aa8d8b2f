package dev.drover.cli.simulation;

import dev.drover.change.ConfigurationTextReader;
import dev.drover.change.FailedCommandException;
import dev.drover.change.ShownConfiguration;
import dev.drover.cli.common.SiteOption;
import dev.drover.client.CommandClient.CommandSession;
import dev.drover.format.InputException;
import dev.drover.loading.DefaultScheduler;
import dev.drover.model.config.Secrets;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.EarlierFailures;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.OperatorRequest.ShowState;
import dev.drover.recording.RecordingFormat;
import dev.drover.recording.RecordingMask;
import dev.drover.replay.RecordingReplay;
import dev.drover.rules.RuleEngine;
import dev.drover.rules.source.BuiltInRules;
import dev.drover.rules.source.StoredRules;
import dev.drover.scheduler.Scheduler;
import dev.drover.simulator.cluster.DetectionDelay;
import dev.drover.state.ClusterStateMachine;
import dev.drover.state.ClusterStateSnapshot;
import dev.drover.transport.peer.SiteConfiguration;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * What a simulation needs to know of a running cluster.
 *
 * @param state the stored configuration with its overrides, and the status; without secrets
 * @param rules the stored rules
 * @param site the operator's site file
 */
record RunningCluster(ClusterState state, Map<String, String> rules, SiteConfiguration site) {
  /** Reads the cluster as it is. */
  static RunningCluster read(SiteOption site) throws IOException, InputException {
    return read(site, UnaryOperator.identity());
  }

  /** Reads the cluster as it is once all members run this release. */
  static RunningCluster readUpgraded(SiteOption site) throws IOException, InputException {
    return read(
        site,
        snapshot ->
            snapshot.fileDefaults() != null
                ? snapshot
                : snapshot.withFileDefaults(
                    EarlierFailures.beginDefaults(snapshot.status(), System.currentTimeMillis())));
  }

  private static RunningCluster read(SiteOption site, UnaryOperator<ClusterStateSnapshot> change)
      throws IOException, InputException {
    try (CommandSession session = site.createSender().openSession()) {
      ClusterStateSnapshot snapshot = change.apply(readSnapshot(session));
      ClusterStateMachine replicated = new ClusterStateMachine(ConfigurationTextReader::read);
      replicated.restore(snapshot);
      ClusterState state =
          RecordingMask.apply(
              replicated.state(),
              Instant.now(),
              ShownConfiguration.findPrivateParameters(
                  session::send, replicated.state().configuration()));
      SiteConfiguration operator = site.readOperatorSite();
      return new RunningCluster(withNodeTimeout(state, operator), snapshot.rules(), operator);
    }
  }

  private static ClusterState withNodeTimeout(ClusterState state, SiteConfiguration site) {
    return new ClusterState(
        DetectionDelay.state(state.configuration(), site.timeouts().machine(), Instant.now()),
        state.status());
  }

  /** Returns this cluster as it would be right after a file was applied, without overrides. */
  RunningCluster withConfigurationOf(ClusterState file) {
    ClusterState applied =
        new ClusterState(
            file.configuration().storedWith(state.configuration().fileDefaults()), state.status());
    ClusterState masked = RecordingMask.apply(applied, Instant.now(), Secrets.WITHOUT_METADATA);
    return new RunningCluster(withNodeTimeout(masked, site), rules, site);
  }

  /**
   * Returns a scheduler with the cluster's rules, as a leader of this release would load them.
   *
   * @param rulesFolder rules that replace them; null for none
   */
  Scheduler loadScheduler(@Nullable Path rulesFolder) {
    RuleEngine engine =
        rulesFolder == null
            ? RecordingReplay.load(
                RecordingReplay.adapt(new StoredRules(rules), BuiltInRules.read()))
            : RuleEngine.load(rulesFolder);
    return DefaultScheduler.withRules(engine, site.timeouts().restart());
  }

  private static ClusterStateSnapshot readSnapshot(CommandSession session)
      throws IOException, InputException {
    CommandResponse response = session.send(new ShowState());
    return RecordingFormat.decodeBase64(
        FailedCommandException.requireSuccess(response).text(),
        "the state",
        ClusterStateSnapshot.class);
  }
}
