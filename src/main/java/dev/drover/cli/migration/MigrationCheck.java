package dev.drover.cli.migration;

import dev.drover.cli.common.LocalAgents;
import dev.drover.cli.common.SchedulerLoader;
import dev.drover.cli.configuration.LocalObservations;
import dev.drover.executor.PacemakerToolCheck;
import dev.drover.format.StatePositionFinder;
import dev.drover.model.AgentId;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ConfigurationSettings;
import dev.drover.model.config.ConfigurationSettings.Section;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.model.fact.Finding;
import dev.drover.model.status.ClusterState;
import dev.drover.scheduler.Scheduler;
import dev.drover.verification.Observations;
import dev.drover.verification.Verification;
import dev.drover.verification.VerificationReport;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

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

  /** Checks a CIB with the built-in rules and the agents of this machine. */
  static MigrationCheck of(PacemakerExport export, PrintWriter err) throws IOException {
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
    Observations observations = LocalObservations.collect(configuration, agents);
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
    configuration.allResources().forEach(resource -> check.searchAgent(resource, agents));
    return check;
  }

  /** A probe would adopt such a resource, and only its next start would fail. */
  private void searchAgent(ResourceConfig resource, LocalAgents agents) {
    AgentId agent = resource.agent();
    if (agent == null || agent.provider() == null || !agents.isInstalled(agent)) {
      return;
    }
    Path file =
        agents.ocfRoot().resolve("resource.d").resolve(agent.provider()).resolve(agent.type());
    addCalls(resource, PacemakerToolCheck.findUnsupportedCalls(file), "Drover refuses to start it");
    addCalls(resource, PacemakerToolCheck.findCorosyncCalls(file), "that fails without Corosync");
  }

  private void addCalls(ResourceConfig resource, List<String> tools, String consequence) {
    if (!tools.isEmpty()) {
      unsupported.add(
          Finding.ofResource(
                  "agent-needs-pacemaker",
                  resource.id(),
                  "%s calls `%s`".formatted(resource.agent(), String.join("`, `", tools)),
                  consequence)
              .withRemedy("use another agent, or a systemd unit"));
    }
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
