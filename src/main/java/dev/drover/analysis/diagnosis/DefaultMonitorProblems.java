package dev.drover.analysis.diagnosis;

import dev.drover.analysis.observation.ClusterObservation;
import dev.drover.analysis.observation.ProblemSearch;
import dev.drover.model.config.DefaultSettings;
import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.problem.ProblemId;
import dev.drover.model.problem.RemedyKind;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.DefaultMonitor;
import dev.drover.model.status.InstanceName;
import java.util.List;

/** Finds services that count as started, although their default monitor has never seen them. */
final class DefaultMonitorProblems extends ProblemSearch {
  DefaultMonitorProblems(ClusterObservation observation) {
    super(observation);
  }

  List<ClusterProblem> find() {
    ClusterState state = observation.state();
    state.status().memory().defaultMonitors().stream()
        .filter(monitor -> isRunningUnseen(monitor, state))
        .map(DefaultMonitor::primitive)
        .distinct()
        .forEach(primitive ->
            warning(
                ProblemId.NEVER_SEEN_RUNNING,
                primitive,
                primitive
                    + " counts as started, but its monitor has never found it running, so it is not restarted",
                RemedyKind.RESTART_OR_DISABLE_MONITOR.of(primitive)));
    return problems;
  }

  private static boolean isRunningUnseen(DefaultMonitor monitor, ClusterState state) {
    return DefaultSettings.of(state.configuration())
            .hasMonitor(monitor.primitive(), monitor.intervalMs())
        && state.status().nodes().stream()
            .filter(node -> monitor.missingOn().contains(node.name()))
            .flatMap(node -> node.activeResources().stream())
            .anyMatch(name -> InstanceName.primitiveOf(name).equals(monitor.primitive()));
  }
}
