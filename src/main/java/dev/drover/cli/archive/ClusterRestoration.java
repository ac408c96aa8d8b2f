package dev.drover.cli.archive;

import dev.drover.change.ConfigurationClient;
import dev.drover.change.FailedCommandException;
import dev.drover.change.ShownConfiguration;
import dev.drover.cli.common.ExitCode;
import dev.drover.controller.protocol.ClusterMessage.CommandResponse;
import dev.drover.controller.protocol.LocationRequest;
import dev.drover.controller.protocol.OperatorRequest;
import dev.drover.controller.protocol.OperatorRequest.ApplyRules;
import dev.drover.controller.protocol.OperatorRequest.ChangeLocation;
import dev.drover.controller.protocol.OperatorRequest.ExportState;
import dev.drover.controller.protocol.OperatorRequest.OverrideConfiguration;
import dev.drover.controller.state.ConfigurationOverride;
import dev.drover.controller.state.ConfigurationOverride.Kind;
import dev.drover.format.InputException;
import dev.drover.model.Score;
import dev.drover.model.config.MigrationPhase;
import dev.drover.model.config.Secrets;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Makes the changes that a restore needs. Meanwhile the cluster is in maintenance, because a part
 * of them could start a resource that the rest keeps stopped.
 */
record ClusterRestoration(ConfigurationClient client, ClusterBackup backup, RestorePlan plan) {
  private static final ConfigurationOverride MAINTENANCE =
      new ConfigurationOverride(Kind.CLUSTER_OPTION, "", "maintenance-mode", "true");

  private static final ConfigurationOverride NO_MAINTENANCE =
      new ConfigurationOverride(Kind.CLUSTER_OPTION, "", "maintenance-mode", null);

  /** The shortest time for which an override can be made. */
  private static final long MIN_OVERRIDE_MS = 1000;

  /** Asks what the cluster would do with the configuration and the overrides of the backup. */
  CommandResponse preview() throws IOException {
    List<ConfigurationOverride> changes =
        plan.overrides().stream()
            .filter(each -> each.removalIfEnded(Instant.now()).isEmpty())
            .toList();
    return client.preview(fileName(), backup.configuration(), changes, true);
  }

  private String fileName() {
    return new ShownConfiguration(0, backup.configuration()).fileName();
  }

  /**
   * Makes all changes.
   *
   * @param present the state that the plan was made for
   * @return a response for people
   */
  CommandResponse run(ClusterBackup present) throws IOException {
    ConfigurationOverride formerMaintenance = maintenanceIn(present);
    long index = commit(new OverrideConfiguration(MAINTENANCE));
    try {
      if (!isUnchanged(present)) {
        make(formerMaintenance);
        return CommandResponse.rejected(
            "another operator changed the cluster concurrently, so nothing was restored%nhint: run the command again"
                .formatted());
      }
      if (plan.hasNewRules()) {
        commit(new ApplyRules(backup.rules(), -1, false));
      }
      // The file of a migrated cluster says `started`, and would start another migration.
      for (ConfigurationOverride override : plan.overrides()) {
        if (isMigrationPhase(override)) {
          index = commit(new OverrideConfiguration(override));
        }
      }
      if (plan.hasNewConfiguration()) {
        FailedCommandException.requireSuccess(
            client.apply(
                ShownConfiguration.read(client.session()),
                fileName(),
                backup.configuration(),
                index));
      }
      for (ConfigurationOverride override : plan.overrides()) {
        if (override.value() != null && Secrets.isMasked(override.name(), override.value())) {
          client
              .warn()
              .accept("not restored, because the backup has only a mask: " + override.describe());
        } else if (!isMaintenance(override) && !isMigrationPhase(override)) {
          make(override);
        }
      }
      make(maintenanceIn(backup));
    } catch (IOException | InputException failure) {
      int exitCode =
          failure instanceof FailedCommandException rejected
              ? rejected.exitCode()
              : ExitCode.MISSING_SOFTWARE.number();
      return CommandResponse.of(
          exitCode,
          "%s%nThe restore is incomplete. The cluster stays in maintenance mode, so that nothing starts in the wrong place%nhint: run the command again, or leave maintenance mode with `drover property unset maintenance-mode`"
              .formatted(failure.getMessage()));
    }
    return CommandResponse.ok("restored");
  }

  private boolean isUnchanged(ClusterBackup present) throws IOException, InputException {
    ClusterBackup now = BackupCommand.parse(client.session().send(new ExportState()));
    return now.configuration().equals(present.configuration())
        && now.rules().equals(present.rules())
        && RestorePlan.create(now, present, null).overrides().stream()
            .allMatch(ClusterRestoration::isMaintenance);
  }

  private static boolean isMigrationPhase(ConfigurationOverride override) {
    return override.kind() == Kind.CLUSTER_OPTION
        && override.name().equals(MigrationPhase.OPTION)
        && override.value() != null;
  }

  private static boolean isMaintenance(ConfigurationOverride override) {
    return override.kind() == MAINTENANCE.kind() && override.name().equals(MAINTENANCE.name());
  }

  private static ConfigurationOverride maintenanceIn(ClusterBackup state) {
    return state.overrides().stream()
        .filter(ClusterRestoration::isMaintenance)
        .findFirst()
        .orElse(NO_MAINTENANCE);
  }

  /** Makes or removes an override, unless it has expired. */
  private void make(ConfigurationOverride override) throws IOException {
    Long end = override.endsAt();
    Duration remaining = end == null ? null : Duration.ofMillis(end - System.currentTimeMillis());
    if (remaining == null && override.role() == null) {
      commit(new OverrideConfiguration(override));
    } else if (remaining == null || remaining.toMillis() >= MIN_OVERRIDE_MS) {
      Score score = Score.parse(String.valueOf(override.value()), Score.ZERO);
      commit(
          new ChangeLocation(
              new LocationRequest(
                  override.target(), override.name(), score, override.role(), remaining),
              false));
    }
  }

  /** Makes a change, and returns its log index. */
  private long commit(OperatorRequest request) throws IOException {
    return ConfigurationClient.requireCommitted(client.session().send(request)).index();
  }
}
