package dev.drover.cli.starter;

import dev.drover.cli.common.Diagnostics;
import dev.drover.cli.common.SchedulerLoader;
import dev.drover.cli.common.UsageException;
import dev.drover.format.InputException;
import dev.drover.format.InputException.InputProblem;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.loading.LocalAgents;
import dev.drover.loading.LocalObservations;
import dev.drover.model.AgentId;
import dev.drover.model.status.ClusterState;
import dev.drover.scheduler.Scheduler;
import dev.drover.verification.Observations;
import dev.drover.verification.Verification;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Runs the checks of {@code cluster verify} with the agents of this machine. */
final class StarterVerifier {
  private final Supplier<Scheduler> scheduler;
  private final LocalAgents agents = LocalAgents.inUsualFolders();

  StarterVerifier(PrintWriter err) {
    scheduler = SchedulerLoader.loadInBackground(null, err);
  }

  /** Reads a text that is in no file yet, so that its mistakes are those of the options. */
  static ClusterState read(String text, Consumer<InputProblem> onWarning) {
    try {
      return ClusterFileReader.readNew(text, "the starter", onWarning);
    } catch (InputException invalid) {
      throw new UsageException(String.join("\n", Diagnostics.messages(invalid.withoutPositions())));
    }
  }

  boolean isInstalled(AgentId agent) {
    return agents.isInstalled(agent);
  }

  Verification verify(ClusterState state) {
    Observations observations = LocalObservations.collect(state.configuration(), agents);
    Instant now = Instant.now();
    return Verification.of(scheduler.get().decide(state, now), state, now, observations, List.of());
  }
}
