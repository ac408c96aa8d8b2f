package dev.drover.change;

import dev.drover.change.ConfigurationChange.Mode;
import dev.drover.change.ConfigurationChange.Result;
import dev.drover.change.ConfigurationChange.Target;
import dev.drover.change.ConfigurationStore.ConfigurationText;
import dev.drover.change.FileApplication.Outcome;
import dev.drover.format.InputException;
import dev.drover.format.yaml.ClusterFileComparison.Difference;
import dev.drover.model.Score;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ConfigurationSettings;
import dev.drover.model.config.MigrationPhase;
import dev.drover.model.config.Secrets;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.LocationRequest;
import dev.drover.protocol.OperatorRequest;
import dev.drover.protocol.OperatorRequest.ApplyConfiguration;
import dev.drover.protocol.OperatorRequest.ChangeLocation;
import dev.drover.protocol.OperatorRequest.ConfigurationFile;
import dev.drover.protocol.OperatorRequest.ExportState;
import dev.drover.protocol.OperatorRequest.OverrideConfiguration;
import dev.drover.protocol.OperatorRequest.PreviewConfiguration;
import dev.drover.state.ConfigurationOverride;
import dev.drover.state.ConfigurationOverride.Kind;
import dev.drover.state.EligibilityRecord;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes the changes that a restore needs. Meanwhile the cluster is in maintenance, because a part
 * of them could start a resource that the rest keeps stopped.
 */
public final class ClusterRestoration {
  private static final ConfigurationOverride MAINTENANCE =
      new ConfigurationOverride(Kind.CLUSTER_OPTION, "", "maintenance-mode", "true");

  private static final ConfigurationOverride NO_MAINTENANCE =
      new ConfigurationOverride(Kind.CLUSTER_OPTION, "", "maintenance-mode", null);

  /** The shortest time for which an override can be made. */
  private static final long MIN_OVERRIDE_MS = 1000;

  private final ClusterStore store;
  private final ClusterBackup backup;
  private final Consumer<String> warn;

  public ClusterRestoration(ClusterStore store, ClusterBackup backup, Consumer<String> warn) {
    this.store = store;
    this.backup = backup;
    this.warn = warn;
  }

  /** Previews, judges and restores the backup. The notes of the result describe what differs. */
  public Outcome send(Mode mode) throws IOException, InputException {
    ConfigurationText current = store.read();
    CommandResponse exported = store.request(new ExportState());
    ClusterBackup present = ClusterBackup.of(exported);
    RestorePlan plan = RestorePlan.create(present, backup, exported.result().nodes());
    ShownConfiguration saved = new ShownConfiguration(0, backup.configuration());
    List<Difference> differences = List.of();
    ConfigurationText text = current;
    if (plan.hasNewConfiguration()) {
      text = new ConfigurationText(saved.fileName(), saved.text());
      differences = store.shown().differences(saved, store::request);
      warnAboutMasks(saved.configuration());
    }
    if (plan.hasNewRules()) {
      if (mode.isGuarded()) {
        throw new FailedCommandException(
            "nothing was changed: the backup has other rules, so `%s` cannot tell what would stop or move%nhint: omit `%1$s`"
                .formatted(mode.guardOption()));
      }
    }
    OperatorRequest rulesChange =
        plan.hasNewRules() ? RestoredRules.check(store, backup.rules()) : null;
    var file = new ConfigurationFile(text.name(), text.text(), store.isForced(), true);
    List<ConfigurationOverride> changes = new ArrayList<>(plan.overrides());
    changes.addAll(plan.voiding());
    changes.removeIf(each -> each.removalIfEnded(Instant.now()).isPresent());
    // A backup must be able to replace rules that fail, and they say nothing about its effect.
    boolean isPreviewed =
        plan.hasNewConfiguration() || mode.isGuarded() || !(plan.hasNewRules() || plan.isEmpty());
    Result result =
        new ConfigurationChange(store, mode)
            .carryOut(
                new Target(
                    text,
                    Set.of(),
                    plan.describe(present, backup),
                    ConfigurationChange.Origin.BACKUP),
                () ->
                    isPreviewed
                        ? store.request(new PreviewConfiguration(file, changes, true))
                        : CommandResponse.ok(""),
                plan.isEmpty() ? null : () -> run(present, plan, file, rulesChange));
    return new Outcome(result, !plan.isEmpty(), differences);
  }

  private void warnAboutMasks(Configuration configuration) {
    for (var setting : ConfigurationSettings.list(configuration)) {
      if (Secrets.isMasked(setting.name(), setting.value())) {
        warn.accept(
            "the backup has the mask `%s` in `%s` of `%s`%nhint: set the real value after the restore"
                .formatted(Secrets.MASK, setting.name(), setting.owner().name()));
      }
    }
  }

  /**
   * Makes all changes, if the cluster still has the state that the plan was made for.
   *
   * @param rulesChange null if the cluster has the rules of the backup
   */
  private CommandResponse run(
      ClusterBackup present,
      RestorePlan plan,
      ConfigurationFile file,
      @Nullable OperatorRequest rulesChange)
      throws IOException {
    ConfigurationOverride formerMaintenance = maintenanceIn(present);
    InterruptionNotice.set(
        "the restore is incomplete, and the cluster may stay in maintenance mode\nhint: run the command again");
    long index = commit(new OverrideConfiguration(MAINTENANCE));
    try {
      if (!isUnchanged(present)) {
        make(formerMaintenance);
        return CommandResponse.rejected(
            "another operator changed the cluster concurrently, so nothing was restored\nhint: run the command again");
      }
      if (rulesChange != null) {
        commit(rulesChange);
      }
      // The file of a migrated cluster says `started`, and would start another migration.
      for (ConfigurationOverride override : plan.overrides()) {
        if (isMigrationPhase(override)) {
          index = commit(new OverrideConfiguration(override));
        }
      }
      if (plan.hasNewConfiguration()) {
        FailedCommandException.requireSuccess(store.apply(new ApplyConfiguration(file, index)));
      }
      voidEligibility(plan);
      for (ConfigurationOverride override : plan.overrides()) {
        if (override.value() != null && Secrets.isMasked(override.name(), override.value())) {
          warn.accept("not restored, because the backup has only a mask: " + override.describe());
        } else if (!isMaintenance(override) && !isMigrationPhase(override)) {
          make(override);
        }
      }
      make(maintenanceIn(backup));
    } catch (IOException | InputException failure) {
      int exitCode =
          failure instanceof FailedCommandException rejected
              ? rejected.exitCode()
              : CommandResponse.UNAVAILABLE;
      return CommandResponse.of(
          exitCode,
          "%s%nThe restore is incomplete. The cluster stays in maintenance mode, so that nothing starts in the wrong place%nhint: run the command again, or leave maintenance mode with `drover property unset maintenance-mode`"
              .formatted(failure.getMessage()));
    }
    InterruptionNotice.set(null);
    return CommandResponse.ok(
        Stream.concat(
                Stream.of("restored"),
                plan.records().stream().map(EligibilityRecord::explainVoiding))
            .collect(Collectors.joining("\n")));
  }

  private void voidEligibility(RestorePlan plan) throws IOException {
    for (ConfigurationOverride change : plan.voiding()) {
      commit(new OverrideConfiguration(change));
    }
  }

  private boolean isUnchanged(ClusterBackup present) throws IOException, InputException {
    ClusterBackup now = ClusterBackup.of(store.request(new ExportState()));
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
    return ClusterStore.requireCommitted(store.request(request)).index();
  }
}
