package dev.drover.daemon.command;

import dev.drover.change.ConfigurationTextReader;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.ReplicatedState;
import dev.drover.daemon.messaging.NodeProtocolVersions;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.FileDefaults;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.EarlierFailures;
import dev.drover.protocol.Capability;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.OperatorRequest.ApplyConfiguration;
import dev.drover.protocol.OperatorRequest.ConfigurationFile;
import dev.drover.state.ClusterStateSnapshot;
import dev.drover.state.ConfigurationOverride;
import dev.drover.state.ConfigurationOverride.Overrides;
import dev.drover.state.LogEntry;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads the replicated configuration, tells what a change would make of it, and appends that
 * change. On the event loop only.
 */
public final class StoredConfiguration {

  private final NodeContext context;
  private final ReplicatedState replicatedState;
  private final LogEntryAppender appender;
  private final NodeProtocolVersions versions;
  private int uncommittedChanges;

  /** The number of entries with moves or bans that are appended, and not answered yet. */
  private int pendingLocationChanges;

  public StoredConfiguration(
      NodeContext context,
      ReplicatedState replicatedState,
      LogEntryAppender appender,
      NodeProtocolVersions versions) {
    this.context = context;
    this.replicatedState = replicatedState;
    this.appender = appender;
    this.versions = versions;
  }

  public ReplicatedState replicatedState() {
    return replicatedState;
  }

  public LogEntryAppender appender() {
    return appender;
  }

  public NodeProtocolVersions versions() {
    return versions;
  }

  public ClusterStateSnapshot snapshot() {
    return replicatedState.current().snapshot();
  }

  /** Reads a text as the state machine would if it replaced the stored one by an edit. */
  public Configuration read(String name, String text) {
    return read(new ConfigurationFile(name, text, false, false));
  }

  /** Reads a file as the state machine would if it were applied now. */
  public Configuration read(ConfigurationFile file) {
    return parse(file.name(), file.text()).storedWith(defaultsOf(file));
  }

  /** Returns the defaults that a file would have; null while a member does not know them. */
  private @Nullable FileDefaults defaultsOf(ConfigurationFile file) {
    if (!mayUseFileDefaults()) {
      return null;
    }
    ClusterStateSnapshot snapshot = snapshot();
    FileDefaults present =
        Objects.requireNonNullElseGet(
            snapshot.fileDefaults(),
            () -> EarlierFailures.beginDefaults(snapshot.status(), context.currentTimeMillis()));
    return file.isWhole() || snapshot.configurationText().isBlank()
        ? present.forNextFile()
        : present;
  }

  private Configuration parse(String name, String text) {
    return replicatedState.configurationReader().read(name, text);
  }

  /** A new cluster does not wait for a member that has not started yet. */
  private boolean mayUseFileDefaults() {
    if (snapshot().fileDefaults() != null) {
      return true;
    }
    List<String> members = context.site().memberNames();
    return snapshot().configurationText().isBlank()
        ? members.stream()
            .noneMatch(each -> versions.hasReportedOlder(each, Capability.FILE_DEFAULTS))
        : members.stream()
            .allMatch(each -> versions.isUnderstoodBy(each, Capability.FILE_DEFAULTS));
  }

  /** Whether a cluster file is stored without its defaults, although every member knows them. */
  public boolean awaitsFileDefaults() {
    ClusterStateSnapshot snapshot = snapshot();
    return snapshot.fileDefaults() == null
        && !snapshot.configurationText().isBlank()
        && !ConfigurationTextReader.isCibName(snapshot.configurationName())
        && mayUseFileDefaults();
  }

  /** Gives the stored cluster file its defaults. */
  public void beginFileDefaults(String author) {
    append(
        new LogEntry.OverrideChange(List.of(), author, context.currentTimeMillis(), null, true),
        response -> {});
  }

  /** Returns the file that was applied last, without overrides. */
  public Configuration file() {
    ClusterStateSnapshot snapshot = snapshot();
    return snapshot.configurationText().isBlank()
        ? Configuration.EMPTY
        : parse(snapshot.configurationName(), snapshot.configurationText())
            .storedWith(snapshot.fileDefaults());
  }

  /** Returns the stops in the file that another file may drop. */
  public List<ConfigurationOverride> statedStops() {
    return Objects.requireNonNullElse(snapshot().statedStops(), List.of());
  }

  public List<ConfigurationOverride> overridesWith(List<ConfigurationOverride> changes) {
    return Overrides.change(snapshot().overrides(), changes, context.currentTimeMillis());
  }

  /** Returns the configuration that would be in effect with a file and changes of overrides. */
  public Configuration effective(Configuration file, List<ConfigurationOverride> changes) {
    return new Overrides(overridesWith(changes)).apply(file, snapshot().nodes());
  }

  /** Returns {@link #effective} for the present file and overrides, for use on any thread. */
  public Function<List<ConfigurationOverride>, Configuration> captureEffective() {
    ClusterStateSnapshot snapshot = snapshot();
    Configuration file = file();
    long time = context.currentTimeMillis();
    return changes ->
        new Overrides(Overrides.change(snapshot.overrides(), changes, time))
            .apply(file, snapshot.nodes());
  }

  /** Replaces the file and removes overrides, in one entry. */
  public void replace(ApplyConfiguration change, String author, Consumer<CommandResponse> respond) {
    append(
        new LogEntry.ConfigurationChange(
            change.expectedIndex(),
            change.file().name(),
            change.file().text(),
            author,
            context.currentTimeMillis(),
            change.removals().isEmpty() ? null : change.removals(),
            change.statedStops().isEmpty() ? null : change.statedStops(),
            defaultsOf(change.file())),
        respond);
  }

  public void changeOverrides(
      List<ConfigurationOverride> changes, String author, Consumer<CommandResponse> respond) {
    int count = changes.stream().anyMatch(StoredConfiguration::isLocation) ? 1 : 0;
    pendingLocationChanges += count;
    append(
        new LogEntry.OverrideChange(changes, author, context.currentTimeMillis()),
        response -> {
          pendingLocationChanges -= count;
          respond.accept(response);
        });
  }

  /** Changes a record of eligibility, unless its version has changed when the entry is applied. */
  public void changeOverridesIf(
      LogEntry.ExpectedVersion expected,
      List<ConfigurationOverride> changes,
      String author,
      Consumer<CommandResponse> respond) {
    append(
        new LogEntry.OverrideChange(changes, author, context.currentTimeMillis(), expected),
        respond);
  }

  private void append(LogEntry change, Consumer<CommandResponse> respond) {
    uncommittedChanges++;
    appender.append(
        change,
        response -> {
          uncommittedChanges--;
          respond.accept(response);
        });
  }

  /** Returns the present moves and bans. */
  public List<ConfigurationOverride> locationOverrides() {
    return snapshot().overrides().stream().filter(StoredConfiguration::isLocation).toList();
  }

  /** Whether the moves and bans are still these, and no change of them is on its way. */
  public boolean hasExactly(List<ConfigurationOverride> locations) {
    return pendingLocationChanges == 0 && locations.equals(locationOverrides());
  }

  private static boolean isLocation(ConfigurationOverride override) {
    return override.kind() == ConfigurationOverride.Kind.LOCATION;
  }

  public boolean hasUncommittedChanges() {
    return uncommittedChanges > 0;
  }

  /** Returns the {@link ForecastBasis}. During a change, it matches no later one. */
  public String forecastBasis(ClusterState state) {
    return hasUncommittedChanges()
        ? "changing"
        : ForecastBasis.of(snapshot(), state, context.clock().instant());
  }
}
