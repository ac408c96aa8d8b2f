package dev.drover.cli.migration;

import dev.drover.cli.common.LocalAgents;
import dev.drover.cli.common.SchedulerLoader;
import dev.drover.cli.configuration.LocalObservations;
import dev.drover.format.StatePositionFinder;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ConfigurationSettings;
import dev.drover.model.config.ConfigurationSettings.Section;
import dev.drover.model.config.SettingSet;
import dev.drover.model.fact.Finding;
import dev.drover.model.status.ClusterState;
import dev.drover.scheduler.Scheduler;
import dev.drover.verification.Observations;
import dev.drover.verification.Verification;
import dev.drover.verification.VerificationReport;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The findings of {@code cluster verify} about a CIB, sorted by what they mean for a migration.
 *
 * @param blockers what resets or fences a node when Corosync stops
 * @param unsupported what would not work under Drover
 * @param warnings dangers under either cluster manager
 */
record MigrationCheck(List<Finding> blockers, List<Finding> unsupported, List<Finding> warnings) {
  private static final Set<String> BLOCKING = Set.of("needs-dlm", "needs-sbd");
  private static final Set<String> UNSUPPORTED =
      Set.of("bundle-with-resource", "agent-missing", "parameter-unknown");
  private static final int MAX_FINDINGS = 100;

  /**
   * Checks a CIB with the built-in rules and the agents of this machine.
   *
   * @param facts what is known beyond the CIB, such as the voters
   */
  static MigrationCheck of(PacemakerExport export, PrintWriter err, Object... facts)
      throws IOException {
    Supplier<Scheduler> scheduler = SchedulerLoader.loadInBackground(null, err);
    Configuration configuration =
        ConfigurationSettings.replaceSets(
            export.state().configuration(),
            (section, owner, sets) ->
                section == Section.CLUSTER_OPTIONS
                    ? SettingSet.without(sets, PacemakerExport.MAINTENANCE_MODE::equals)
                    : sets);
    ClusterState state = new ClusterState(configuration, export.state().status());
    LocalAgents agents = LocalAgents.inUsualFolders();
    Observations local = LocalObservations.collect(configuration, agents);
    Observations observations =
        new Observations(
            Stream.concat(local.facts().stream(), Stream.of(facts)).toList(),
            local.unchecked(),
            local.isPrivate());
    Instant now = Instant.now();
    MigrationCheck check =
        new MigrationCheck(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    for (Finding finding :
        Verification.of(scheduler.get().decide(state, now), state, now, observations, List.of())
            .findings()) {
      (BLOCKING.contains(finding.check())
              ? check.blockers
              : UNSUPPORTED.contains(finding.check()) ? check.unsupported : check.warnings)
          .add(finding);
    }
    configuration
        .allResources()
        .forEach(
            resource -> check.unsupported.addAll(PacemakerDependencies.find(resource, agents)));
    return check;
  }

  /** Refuses a live migration with SBD or DLM. */
  void requireNoBlockers() throws IOException {
    if (!blockers.isEmpty()) {
      throw MigratingCluster.rejection(
          "nothing was changed: SBD and DLM block a live migration, because stopping Corosync can reset a node that uses them%n%s%nhint: remove them under Pacemaker first, or stop the whole cluster and use `--force`"
              .formatted(describe(blockers)));
    }
  }

  static String describe(List<Finding> findings) {
    return String.join(
        "\n", VerificationReport.describe(findings, StatePositionFinder.NONE, MAX_FINDINGS));
  }
}
