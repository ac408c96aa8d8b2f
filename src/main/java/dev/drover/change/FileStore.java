package dev.drover.change;

import dev.drover.format.DurableFiles;
import dev.drover.format.InputException;
import dev.drover.format.InputFile;
import dev.drover.format.Prose;
import dev.drover.format.StatePositionFinder;
import dev.drover.format.foreign.ForeignFormat;
import dev.drover.format.yaml.YamlTreeReader;
import dev.drover.model.fact.Finding;
import dev.drover.model.plan.Decision;
import dev.drover.model.status.ClusterState;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.scheduler.Scheduler;
import dev.drover.simulator.reader.ScenarioReader;
import dev.drover.state.ConfigurationOverride;
import dev.drover.verification.Verification;
import dev.drover.verification.VerificationReport;
import dev.drover.verification.settings.IneffectiveSettings;
import dev.drover.verification.settings.PolicyOption;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Keeps a configuration in a file. */
public final class FileStore implements ConfigurationStore {
  private static final int MAX_NEW_FINDINGS = 20;

  private final Path file;
  private final @Nullable LocalParameterCheck parameterCheck;
  private final Supplier<Scheduler> rules;
  private String text = "";
  private @Nullable Scheduler scheduler;
  private @Nullable FileForecast lastForecast;

  /**
   * Creates a store.
   *
   * @param parameterCheck checks the parameters of changed resources; null to accept them
   */
  public FileStore(
      Path file, Supplier<Scheduler> rules, @Nullable LocalParameterCheck parameterCheck) {
    this.rules = rules;
    this.file = file;
    this.parameterCheck = parameterCheck;
  }

  @Override
  public ConfigurationText read() throws IOException, InputException {
    ConfigurationText content = read(file);
    text = content.text();
    return content;
  }

  /** Reads a cluster file or CIB. */
  public static ConfigurationText read(Path file) throws IOException, InputException {
    String text = readText(file);
    if (!InputFile.isXml(text)) {
      ForeignFormat.reject(text, file.toString(), "a cluster file or a CIB");
    }
    if (!InputFile.isXml(text) && ScenarioReader.isScenario(text, file.toString())) {
      throw new InputException(file.toString(), new Prose("a scenario"), "a cluster file or a CIB");
    }
    return new ConfigurationText(file.toString(), text);
  }

  private static String readText(Path file) throws IOException, InputException {
    if (!Files.exists(file)) {
      throw new NoSuchFileException(file.toString());
    }
    return YamlTreeReader.load(file);
  }

  /** Returns what the cluster would do if it had this configuration and the state in the file. */
  @Override
  public CommandResponse preview(
      ConfigurationText configuration,
      List<ConfigurationOverride> removedOverrides,
      boolean isForAdministrators)
      throws IOException, InputException {
    LocalParameterCheck.Outcome check = checkParameters(configuration);
    if (!check.error().isEmpty()) {
      return CommandResponse.invalid(check.error());
    }
    ClusterState before = new ConfigurationText(configuration.name(), text).readState();
    FileForecast forecast =
        new FileForecast(
            scheduler()::decideWithAgentCalls, before, configuration.readState(), timeOf(before));
    lastForecast = forecast;
    List<String> warnings = new ArrayList<>(describeNewIneffectiveSettings(configuration));
    List<String> unknown = forecast.findUnpredictable(Set.of());
    if (!unknown.isEmpty()) {
      warnings.add(
          "warning: simulating the file leaves `%s` stopped or unpromoted, so a running cluster may do more"
              .formatted(String.join("`, `", unknown)));
    }
    return forecast.effect().toResponse(warnings);
  }

  private List<String> describeNewIneffectiveSettings(ConfigurationText configuration)
      throws IOException, InputException {
    Verification after = findIneffectiveSettings(configuration.readState());
    if (after.findings().isEmpty()) {
      return List.of();
    }
    List<Finding> added =
        after.findingsSince(
            findIneffectiveSettings(new ConfigurationText(configuration.name(), text).readState()));
    if (added.isEmpty()) {
      return List.of();
    }
    StatePositionFinder positions =
        ConfigurationTextReader.positions(configuration.name(), configuration.text());
    return VerificationReport.describe(added, positions, MAX_NEW_FINDINGS).stream()
        .flatMap(String::lines)
        .toList();
  }

  /** A file does not say which policy its cluster has, so all shipped ones count as applied. */
  private static Verification findIneffectiveSettings(ClusterState state) {
    Instant now = timeOf(state);
    IneffectiveSettings settings =
        new IneffectiveSettings(state, now, name -> PolicyOption.find(name).isEmpty(), null);
    return Verification.ofFindings(settings.findAll(), state, now);
  }

  @Override
  public List<String> findUnpredictable(Set<String> subjects) {
    return Objects.requireNonNull(lastForecast).findUnpredictable(subjects);
  }

  private Decision decide(ClusterState state, Instant now) {
    return scheduler().decide(state, now);
  }

  private Scheduler scheduler() {
    if (scheduler == null) {
      scheduler = rules.get();
    }
    return scheduler;
  }

  /** Returns the time that a state was recorded at, or else the present time. */
  public static Instant timeOf(ClusterState state) {
    Long recordedTime = state.status().executionDate();
    return recordedTime == null ? Instant.now() : Instant.ofEpochSecond(recordedTime);
  }

  private LocalParameterCheck.Outcome checkParameters(ConfigurationText configuration)
      throws IOException, InputException {
    return parameterCheck == null
        ? new LocalParameterCheck.Outcome("", List.of())
        : parameterCheck.check(
            new ConfigurationText(configuration.name(), text).readState().configuration(),
            configuration.readState(),
            this::decide);
  }

  @Override
  public CommandResponse replace(
      ConfigurationText configuration, List<ConfigurationOverride> removed)
      throws IOException, InputException {
    if (isOutdated()) {
      return CommandResponse.rejected(
          file + " was changed concurrently\nhint: run the command again");
    }
    LocalParameterCheck.Outcome check = checkParameters(configuration);
    if (!check.error().isEmpty()) {
      return CommandResponse.invalid(check.error());
    }
    List<String> ineffective = describeNewIneffectiveSettings(configuration);
    DurableFiles.replaceContent(file, configuration.text().getBytes(StandardCharsets.UTF_8));
    List<String> lines = new ArrayList<>(List.of("changed " + file));
    check.warnings().forEach(warning -> lines.add("warning: " + warning));
    lines.addAll(ineffective);
    return CommandResponse.ok(String.join("\n", lines));
  }

  @Override
  public boolean isOutdated() throws IOException {
    try {
      return !readText(file).equals(text);
    } catch (InputException unreadable) {
      return true;
    }
  }

  @Override
  public void close() {}
}
