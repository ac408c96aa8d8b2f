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
import dev.drover.protocol.OperatorRequest.RestoreRevision;
import dev.drover.state.ConfigurationOverride;
import dev.drover.state.ConfigurationOverride.Kind;
import dev.drover.state.EligibilityRecord;
import dev.drover.state.PolicyHistory;
import dev.drover.state.PolicyRevision;
import dev.drover.state.StopOption;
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
  /** All restores are the same owner, so that one ends what an interrupted one has left. */
  private static final ConfigurationOverride MAINTENANCE =
      StopOption.CLUSTER_MAINTENANCE.toStop("").withOwner("restore");

  private static final ConfigurationOverride NO_MAINTENANCE = MAINTENANCE.removal();

  private static final int MAX_PAUSE_POLLS = 25;
  private static final Duration PAUSE_POLL_INTERVAL = Duration.ofMillis(200);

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
    PolicyHistory history = backup.policyHistory();
    if (history != null && history.findPrevious().isPresent() && present.policyHistory() == null) {
      warn.accept("the leader runs 0.7.0, so the earlier revisions of the policy are not restored");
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
    changes.addAll(plan.keptStops());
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
    long index = changeMaintenance(MAINTENANCE);
    try {
      if (plan.records().stream().anyMatch(EligibilityRecord::exists)) {
        index = awaitPausedRecords(plan);
      }
      if (!isUnchanged(present)) {
        changeMaintenance(formerMaintenance);
        return CommandResponse.rejected(
            "another operator changed the cluster concurrently, so nothing was restored\nhint: run the command again");
      }
      if (rulesChange != null) {
        commit(rulesChange);
      }
      restoreRevisions(plan);
      // After the file has changed, a repeated restore could no longer find these stops.
      List<ConfigurationOverride> ofNewNames = findStopsOfNewNames(plan);
      for (ConfigurationOverride stop : plan.keptStops()) {
        if (!ofNewNames.contains(stop)) {
          index = commit(new OverrideConfiguration(stop, List.of(), index));
        }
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
      for (ConfigurationOverride stop : ofNewNames) {
        make(stop);
      }
      voidEligibility(plan);
      for (ConfigurationOverride override : plan.overrides()) {
        if (override.value() != null && Secrets.isMasked(override.name(), override.value())) {
          warn.accept("not restored, because the backup has only a mask: " + override.describe());
        } else if (!isMaintenance(override) && !isMigrationPhase(override)) {
          make(override);
        }
      }
      if (!store.shown().isFromOlderLeader() || !keepsMaintenance(present, plan)) {
        changeMaintenance(maintenanceIn(backup));
      }
    } catch (OutdatedForecastException nothingChanged) {
      throw nothingChanged;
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

  /** A revision that the leader finds invalid must not prevent the rest of the restore. */
  private void restoreRevisions(RestorePlan plan) throws IOException {
    for (PolicyRevision revision : plan.revisions()) {
      CommandResponse response = store.request(new RestoreRevision(revision));
      if (response.exitCode() == CommandResponse.INVALID) {
        warn.accept(
            "revision %s is not restored: %s".formatted(revision.fingerprint(), response.text()));
      } else {
        ClusterStore.requireCommitted(response);
      }
    }
  }

  /** Returns the kept stops that the leader accepts only once the backup's file is applied. */
  private List<ConfigurationOverride> findStopsOfNewNames(RestorePlan plan)
      throws IOException, InputException {
    Configuration stored = store.configurationIn(store.shown().text());
    return plan.keptStops().stream()
        .filter(stop -> stop.kind() == Kind.RESOURCE_OPTION)
        .filter(stop -> stored.findResource(stop.target()).isEmpty())
        .toList();
  }

  private static boolean keepsMaintenance(ClusterBackup present, RestorePlan plan) {
    return KeptStops.covers(RestorePlan.lastingStops(present), MAINTENANCE)
        || KeptStops.covers(plan.keptStops(), MAINTENANCE);
  }

  /**
   * Changes the cluster's maintenance, unless it is an operator's, and returns the index of the
   * configuration. An older leader does not say whose it is.
   */
  private long changeMaintenance(ConfigurationOverride change) throws IOException {
    for (int attempt = 1; ; attempt++) {
      store.read();
      ShownConfiguration shown = store.shown();
      if (!shown.isFromOlderLeader() && KeptStops.covers(shown.lastingStops(), MAINTENANCE)) {
        return shown.index();
      }
      CommandResponse response = store.overrideIfCurrent(change);
      if (response.exitCode() != CommandResponse.REJECTED
          || attempt == ForecastRetry.MAX_ATTEMPTS) {
        return ClusterStore.requireCommitted(response).index();
      }
      store.timer().pause(ForecastRetry.DELAY);
    }
  }

  /**
   * Returns the index of the configuration once the leader has noted the maintenance in the
   * records. An older leader never does.
   */
  private long awaitPausedRecords(RestorePlan plan) throws IOException, InputException {
    for (int attempt = 0; attempt < MAX_PAUSE_POLLS; attempt++) {
      List<ConfigurationOverride> overrides =
          ClusterBackup.of(store.request(new ExportState())).overrides();
      if (plan.records().stream()
          .map(record -> EligibilityRecord.of(overrides, record.primitive()))
          .allMatch(record -> !record.exists() || record.isPaused())) {
        break;
      }
      store.timer().pause(PAUSE_POLL_INTERVAL);
    }
    store.read();
    return store.shown().index();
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
        && RestorePlan.lastingStops(now).stream()
            .allMatch(stop -> isMaintenance(stop) || present.overrides().contains(stop))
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
