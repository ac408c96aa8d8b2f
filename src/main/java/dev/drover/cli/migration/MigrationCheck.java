package dev.drover.cli.migration;

import dev.drover.cli.common.SchedulerLoader;
import dev.drover.cli.configuration.ClusterVerifyCommand;
import dev.drover.executor.PacemakerToolCheck;
import dev.drover.format.InputException;
import dev.drover.format.StatePositionFinder;
import dev.drover.loading.LocalAgents;
import dev.drover.loading.LocalObservations;
import dev.drover.model.AgentId;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ConfigurationSettings;
import dev.drover.model.config.ConfigurationSettings.Section;
import dev.drover.model.config.FileDefaults;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SafeToRunTwice;
import dev.drover.model.config.SettingSet;
import dev.drover.model.fact.Finding;
import dev.drover.model.fact.MigratedAgent;
import dev.drover.model.fact.Voters;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.EarlierFailures;
import dev.drover.scheduler.Scheduler;
import dev.drover.setup.pacemaker.MigratingCluster;
import dev.drover.setup.pacemaker.PacemakerExport;
import dev.drover.verification.Observations;
import dev.drover.verification.Verification;
import dev.drover.verification.VerificationReport;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Runs the checks of {@code cluster verify} on a CIB that is to be migrated. */
final class MigrationCheck {
  private static final int MAX_FINDINGS = 100;

  @Option(names = "--rules", paramLabel = "DIR", description = "A policy whose checks run, too.")
  private @Nullable Path policy;

  /**
   * Checks a CIB with the agents of this machine.
   *
   * @param known what is known beyond the CIB, such as the voters
   */
  Verification run(PacemakerExport export, PrintWriter err, Object... known) throws InputException {
    Supplier<Scheduler> scheduler = SchedulerLoader.loadInBackground(policy, err);
    // The failures under Pacemaker are not carried over.
    FileDefaults defaults = EarlierFailures.beginDefaults(export.state().status(), 0).forNextFile();
    Configuration configuration =
        ConfigurationSettings.replaceSets(
            export.state().configuration().withFileDefaults(defaults),
            (section, owner, sets) ->
                section == Section.CLUSTER_OPTIONS
                    ? SettingSet.without(sets, PacemakerExport.MAINTENANCE_MODE::equals)
                    : sets);
    ClusterState state = new ClusterState(configuration, export.state().status());
    LocalAgents agents = LocalAgents.inUsualFolders();
    Observations local = LocalObservations.collect(configuration, agents);
    List<Object> facts = new ArrayList<>(local.facts());
    facts.addAll(List.of(known));
    configuration
        .allResources()
        .filter(each -> each.agent() != null)
        .forEach(each -> facts.add(inspect(each, agents)));
    Observations observations = new Observations(facts, local.unchecked(), local.isPrivate());
    return ClusterVerifyCommand.verify(scheduler.get(), state, observations, List.of());
  }

  private static MigratedAgent inspect(ResourceConfig resource, LocalAgents agents) {
    AgentId agent = Objects.requireNonNull(resource.agent());
    if (agent.provider() == null || !agents.isInstalled(agent)) {
      return new MigratedAgent(resource.id(), List.of(), List.of());
    }
    Path file = agents.ocfRoot().resolve(Path.of("resource.d", agent.provider(), agent.type()));
    return new MigratedAgent(
        resource.id(),
        PacemakerToolCheck.findUnsupportedCalls(file),
        PacemakerToolCheck.findCorosyncCalls(file));
  }

  static void requireNoBlockers(Verification found) throws IOException {
    List<Finding> blockers = found.select(Finding.Severity.BLOCKS_MIGRATION);
    if (!blockers.isEmpty()) {
      throw MigratingCluster.rejection(
          "nothing was changed: these findings block the takeover%n%s%nhint: fix them under Pacemaker first, or stop the whole cluster and use `--force`"
              .formatted(describe(blockers)));
    }
  }

  /** Rejects a pair that fails over under Pacemaker without fencing, but would not under Drover. */
  static void requireFailover(Configuration configuration, Voters voters, boolean hasReach)
      throws IOException {
    if (voters.isPair()
        && SafeToRunTwice.isFencingDisabled(configuration)
        && !(SafeToRunTwice.permitsTakeover(configuration) && hasReach)) {
      throw MigratingCluster.rejection(
          """
          no files were created: this pair has no fencing, so it would never fail over under Drover. Choose one:
            - Add a fencing device that cuts the power of each member, and enable fencing.
            - Add a witness on a third machine: `--witness NAME=HOST`.
            - If every service may run twice for a while, as an address and a proxy may, give each primitive the option
              `%s=true`, and add `--reach ROUTER`. That is not for signers, or for services with data.
          hint: see docs/two-members.md; to create the files anyway, and edit them, add `--without-fencing`\
          """
              .formatted(SafeToRunTwice.OPTION));
    }
  }

  static String describe(List<Finding> findings) {
    return String.join(
        "\n", VerificationReport.describe(findings, StatePositionFinder.NONE, MAX_FINDINGS));
  }
}
