package dev.drover.daemon.command.changes;

import dev.drover.change.ClusterLimits;
import dev.drover.change.ConfigurationTextReader;
import dev.drover.change.NodeMode;
import dev.drover.change.OperatingSettings;
import dev.drover.daemon.command.LeaderCommandContext;
import dev.drover.daemon.command.RequiredRoles;
import dev.drover.daemon.command.StoredConfiguration;
import dev.drover.daemon.command.check.ClusterFileCheck;
import dev.drover.daemon.command.check.DroppedNodeCheck;
import dev.drover.daemon.command.check.NewSettingsCheck;
import dev.drover.daemon.command.check.RemoteNodeCheck;
import dev.drover.daemon.command.check.RenamedPrimaryCheck;
import dev.drover.daemon.command.check.SafeToRunTwiceCheck;
import dev.drover.daemon.command.check.WatchdogLevelCheck;
import dev.drover.daemon.command.surveys.PrivateParameterSurvey;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.ReplicatedState;
import dev.drover.daemon.leader.LeadershipManager;
import dev.drover.daemon.signer.HandoverCheck;
import dev.drover.daemon.signer.SignerOptionsCheck;
import dev.drover.format.yaml.ClusterFileWriter;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.MigrationPhase;
import dev.drover.model.config.SafeToRunTwice;
import dev.drover.model.config.Secrets;
import dev.drover.model.status.ClusterState;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.NameCheck;
import dev.drover.protocol.OperatorRequest.ApplyConfiguration;
import dev.drover.protocol.OperatorRequest.ConfigurationFile;
import dev.drover.protocol.OperatorRequest.ConfirmConfigurationIndex;
import dev.drover.protocol.OperatorRequest.OverrideConfiguration;
import dev.drover.protocol.OperatorRequest.PreviewConfiguration;
import dev.drover.protocol.OperatorRequest.ShowConfiguration;
import dev.drover.protocol.OperatorRequest.ShowConfigurationIndex;
import dev.drover.protocol.OperatorRequest.ShowMaskedConfiguration;
import dev.drover.protocol.ResponseData.ConfigurationState;
import dev.drover.state.ClusterStateSnapshot;
import dev.drover.state.ConfigurationOverride;
import dev.drover.state.EligibilityRecord;
import dev.drover.state.ListedNodes;
import dev.drover.state.StopOption;
import dev.drover.transport.peer.NodeList;
import dev.drover.transport.peer.OperatorRole;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Shows and changes the cluster's configuration. On the event loop only. */
public final class ConfigurationCommandHandler {
  private static final String HEADING = "Overrides set by commands:";

  private final NodeContext context;
  private final StoredConfiguration stored;
  private final ClusterFileCheck fileCheck;
  private final WatchdogLevelCheck watchdogLevelCheck;
  private final LeadershipManager leadership;
  private final PrivateParameterSurvey privateParameters;
  private final VerificationHandler verification;
  private final LocationCommandHandler locations;
  private final MigrationHandler migration;

  public ConfigurationCommandHandler(
      NodeContext context,
      StoredConfiguration stored,
      ClusterFileCheck fileCheck,
      WatchdogLevelCheck watchdogLevelCheck,
      LeadershipManager leadership,
      PrivateParameterSurvey privateParameters,
      VerificationHandler verification,
      LocationCommandHandler locations,
      MigrationHandler migration) {
    this.context = context;
    this.stored = stored;
    this.fileCheck = fileCheck;
    this.watchdogLevelCheck = watchdogLevelCheck;
    this.leadership = leadership;
    this.privateParameters = privateParameters;
    this.verification = verification;
    this.locations = locations;
    this.migration = migration;
  }

  public void show(ShowConfiguration command, LeaderCommandContext request) {
    ClusterStateSnapshot snapshot = stored.snapshot();
    String text = format(snapshot);
    List<ConfigurationOverride> overrides =
        snapshot.overrides().stream().map(ConfigurationOverride::withoutSecret).toList();
    int commentLength = overrides.isEmpty() ? 0 : comment(snapshot).length();
    request.respond(
        new ConfigurationState(
                snapshot.configurationIndex(), commentLength, overrides, stored.statedStops())
            .toResponse(text));
  }

  /** Responds without secrets, and without comments, which could contain some. */
  public void showMasked(ShowMaskedConfiguration command, LeaderCommandContext request) {
    ClusterStateSnapshot snapshot = stored.snapshot();
    ConfigurationState state =
        new ConfigurationState(
            snapshot.configurationIndex(),
            0,
            snapshot.overrides().stream()
                .map(ConfigurationOverride::withoutSecret)
                .filter(override -> override.value() != null)
                .toList(),
            stored.statedStops());
    if (snapshot.configurationText().isBlank()) {
      request.respond(state.toResponse(""));
      return;
    }
    Configuration file = stored.file();
    privateParameters.findPrivate(
        file,
        request.requestedBy(),
        isPrivate -> {
          Configuration masked = Secrets.replace(file, isPrivate, secret -> Secrets.MASK);
          request.respond(state.toResponse(ClusterFileWriter.writeSettings(masked)));
        });
  }

  public void showIndex(ShowConfigurationIndex command, LeaderCommandContext request) {
    request.respondOk(Long.toString(stored.snapshot().configurationIndex()));
  }

  /** A leader that is cut off, or has uncommitted changes, must not claim that nothing changes. */
  public void confirmIndex(ConfirmConfigurationIndex command, LeaderCommandContext request) {
    stored
        .appender()
        .appendBarrier(() -> showIndex(new ShowConfigurationIndex(), request), request.respond());
  }

  /** Responds with the actions that a configuration would cause, and with warnings. */
  public void preview(PreviewConfiguration command, LeaderCommandContext request) {
    Configuration next = read(command.file());
    Configuration effective = stored.effective(next, List.of());
    checkSafety(command.file(), effective, request);
    List<String> warnings = new ArrayList<>(checkLevels(command.file(), next));
    if (command.file().isRestored()) {
      findStoredMistake(command.file(), next, effective, request).ifPresent(warnings::add);
    }
    verification.preview(command, next, warnings, request);
  }

  /** Applies a file for an operator who may change only the {@link OperatingSettings}. */
  public void applyStates(ApplyConfiguration command, LeaderCommandContext request) {
    ClusterStateSnapshot snapshot = stored.snapshot();
    Configuration present = stored.read(snapshot.configurationName(), snapshot.configurationText());
    if (!OperatingSettings.isOnlyDifference(present, read(command.file()))
        || command.removals().stream()
            .map(each -> RequiredRoles.roleFor(each.kind(), each.name()))
            .anyMatch(OperatorRole.ADMINISTER::equals)) {
      request.reject(
          RequiredRoles.rejection(
              request.requestedBy(), OperatorRole.OPERATE, OperatorRole.ADMINISTER));
      return;
    }
    // The file is applied only to the configuration that it was compared with.
    long comparedIndex = snapshot.configurationIndex();
    long expectedIndex =
        command.expectedIndex() < 0
            ? comparedIndex
            : Math.min(command.expectedIndex(), comparedIndex);
    apply(
        new ApplyConfiguration(
            command.file(), expectedIndex, command.removals(), command.statedStops()),
        request);
  }

  public void apply(ApplyConfiguration command, LeaderCommandContext request) {
    ConfigurationFile file = command.file();
    Configuration configuration = read(file);
    Configuration after = stored.effective(configuration, command.removals());
    checkSafety(file, after, request);
    Runnable commit =
        () -> {
          if (hasPairChangedLeader(request)) {
            request.respond(
                CommandResponse.unavailable("the leader has changed\nhint: run the command again"));
            return;
          }
          Instant now = context.clock().instant();
          request.leader().clusterController().prepareConfiguration(configuration, now);
          stored.replace(command, request.requestedBy(), request.respond());
        };
    privateParameters.forget();
    ClusterState state = new ClusterState(after, request.state().status());
    verification.guard(file, state, request, () -> migration.guard(after, request, commit));
  }

  /** A cluster has run with the options of a backup, so only the change itself can be unsafe. */
  private void checkSafety(
      ConfigurationFile file, Configuration next, LeaderCommandContext request) {
    if (!file.isRestored()) {
      checkSafetyOptions(next, request);
      return;
    }
    Optional<String> problem =
        SafeToRunTwiceCheck.findUnmarkedDuringSplit(next, request.state())
            .or(() -> RenamedPrimaryCheck.findProblem(next, request.state().configuration()));
    if (problem.isPresent()) {
      throw new IllegalArgumentException(problem.get());
    }
  }

  /** Returns a warning with the first setting of a backup for which a new file is rejected. */
  private Optional<String> findStoredMistake(
      ConfigurationFile file,
      Configuration configuration,
      Configuration effective,
      LeaderCommandContext request) {
    try {
      checkNewSettings(file, configuration);
      checkSafetyOptions(effective, request);
      return Optional.empty();
    } catch (IllegalArgumentException mistake) {
      return Optional.of(
          "warning: the backup has a setting that a new file may not have: "
              + mistake.getMessage());
    }
  }

  private void checkSafetyOptions(Configuration next, LeaderCommandContext request) {
    Optional<String> problem =
        SafeToRunTwiceCheck.findProblem(next, request.state())
            .or(() -> RenamedPrimaryCheck.findProblem(next, request.state().configuration()))
            .or(() -> HandoverCheck.findProblem(next, request.state().configuration()))
            .or(() -> SignerOptionsCheck.findProblem(next, request.state().configuration()))
            .or(() -> ClusterLimits.findNewExcess(next, request.state().configuration()));
    if (problem.isPresent()) {
      throw new IllegalArgumentException(problem.get());
    }
  }

  /** Whether a takeover without fencing may have come between the checks and the commit. */
  private boolean hasPairChangedLeader(LeaderCommandContext request) {
    return leadership.activeLeader() != request.leader()
        && SafeToRunTwice.permitsTakeover(request.state().configuration());
  }

  private Configuration read(ConfigurationFile file) {
    Configuration configuration = stored.read(file);
    fileCheck.check(file.name(), file.text());
    fileCheck.checkNodes(configuration);
    ReplicatedState.View present = stored.replicatedState().current();
    new RemoteNodeCheck(
            context.site().memberNames(),
            context.site().workerNodes().stream()
                .filter(node -> !context.site().nodeList().isIn(NodeList.Phase.LEAVING, node))
                .toList())
        .check(configuration, present.state(), file.isForced() || file.isRestored());
    DroppedNodeCheck.check(
        ListedNodes.applyTo(configuration, present.snapshot().nodes()), present.state());
    if (!file.isRestored()) {
      NewSettingsCheck.check(file.name(), configuration, present.state().configuration());
      checkNewSettings(file, configuration);
    }
    checkLevels(file, configuration);
    return configuration;
  }

  private void checkNewSettings(ConfigurationFile file, Configuration configuration) {
    Configuration present = stored.replicatedState().current().state().configuration();
    fileCheck.checkAddedOptions(file.name(), configuration, present);
  }

  private List<String> checkLevels(ConfigurationFile file, Configuration next) {
    Configuration present = stored.replicatedState().current().state().configuration();
    return watchdogLevelCheck.check(file, next, present);
  }

  public void override(OverrideConfiguration command, LeaderCommandContext request) {
    if (!hasIndex(command.expectedIndex())) {
      request.reject("the configuration was changed concurrently\nhint: run the command again");
      return;
    }
    ConfigurationOverride override = command.override();
    List<ConfigurationOverride> changes = withVoiding(command, request);
    changes.stream().filter(each -> !isRemoval(each)).forEach(each -> check(each, request));
    if (changes.stream()
        .filter(each -> StopOption.of(each).isEmpty())
        .anyMatch(each -> each.kind() == ConfigurationOverride.Kind.RESOURCE_OPTION)) {
      checkSafetyOptions(stored.effective(stored.file(), changes), request);
    }
    Runnable commit =
        () -> stored.changeOverrides(changes, request.requestedBy(), request.respond());
    if (mayMoveResources(override)) {
      locations.set(changes, request);
    } else if (override.name().equals(MigrationPhase.OPTION)) {
      migration.guard(stored.effective(stored.file(), changes), request, commit);
    } else {
      commit.run();
    }
  }

  /**
   * Whether the next entry of the log would change the expected configuration. The leader decides
   * that, because older members would ignore a condition in the entry.
   */
  private boolean hasIndex(long expected) {
    return expected < 0
        || (expected == stored.snapshot().configurationIndex() && !stored.hasUncommittedChanges());
  }

  /**
   * Returns the changes of a command. Only the primary knows what its record should contain, so a
   * restore voids it by writing any version. The record of a removed resource can be removed.
   */
  private List<ConfigurationOverride> withVoiding(
      OverrideConfiguration command, LeaderCommandContext request) {
    ConfigurationOverride override = command.override();
    if (!EligibilityRecord.isVersion(override)) {
      return command.changes();
    }
    String primitive = EligibilityRecord.primitiveOf(override);
    EligibilityRecord record = EligibilityRecord.of(stored.snapshot().overrides(), primitive);
    boolean isInUse =
        record.exists() && request.state().configuration().findResource(primitive).isPresent();
    return override.value() != null || isInUse
        ? leadership.eligibility().toVoiding(record, request.leader())
        : command.changes();
  }

  private static boolean mayMoveResources(ConfigurationOverride override) {
    return switch (override.kind()) {
      case LOCATION, RESOURCE_OPTION -> true;
      case NODE_ATTRIBUTE -> override.name().equals(NodeMode.STANDBY.attribute());
      case CLUSTER_OPTION -> false;
    };
  }

  private static void check(ConfigurationOverride override, LeaderCommandContext request) {
    NewSettingsCheck.check(override.target(), override.name(), override.value());
    Configuration configuration = request.state().configuration();
    switch (override.kind()) {
      case NODE_ATTRIBUTE -> NameCheck.checkNode(configuration, override.target());
      case RESOURCE_OPTION -> NameCheck.checkResource(configuration, override.target());
      case LOCATION -> {
        NameCheck.checkResource(configuration, override.target());
        NameCheck.checkNode(configuration, override.name());
      }
      case CLUSTER_OPTION -> {}
    }
  }

  /** Returns whether an override ends, whose resource or node may be gone. */
  private boolean isRemoval(ConfigurationOverride override) {
    return override.value() == null
        && stored.snapshot().overrides().stream().anyMatch(override::hasSameSubject);
  }

  /** Returns the file with the comments. The result can be applied again. */
  public static String format(ClusterStateSnapshot snapshot) {
    if (snapshot.overrides().isEmpty()) {
      return snapshot.configurationText();
    }
    String separator =
        snapshot.configurationText().isEmpty() || snapshot.configurationText().endsWith("\n")
            ? ""
            : "\n";
    return snapshot.configurationText() + separator + comment(snapshot);
  }

  private static String comment(ClusterStateSnapshot snapshot) {
    List<String> lines =
        snapshot.overrides().stream().map(ConfigurationOverride::describeWithSecrets).toList();
    return ConfigurationTextReader.isCibName(snapshot.configurationName())
        ? xmlComment(lines)
        : yamlComment(lines);
  }

  private static String yamlComment(List<String> lines) {
    return "# "
        + HEADING
        + lines.stream().map(line -> "\n# - " + line).collect(Collectors.joining());
  }

  private static String xmlComment(List<String> lines) {
    String all = lines.stream().map(line -> "\n  " + line).collect(Collectors.joining());
    // XML comments must not contain two hyphens in a row.
    return "<!-- " + HEADING + all.replaceAll("-(?=-|$)", "- ") + "\n-->";
  }
}
