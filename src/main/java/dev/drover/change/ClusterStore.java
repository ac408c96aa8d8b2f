package dev.drover.change;

import dev.drover.change.ConfigurationStore.ConfigurationText;
import dev.drover.format.InputException;
import dev.drover.format.yaml.ProblemCollector;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNodes;
import dev.drover.format.yaml.YamlTreeReader;
import dev.drover.model.config.Configuration;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.ForecastScope;
import dev.drover.protocol.LocationRequest;
import dev.drover.protocol.OperatorRequest;
import dev.drover.protocol.OperatorRequest.ApplyConfiguration;
import dev.drover.protocol.OperatorRequest.ChangeLocation;
import dev.drover.protocol.OperatorRequest.ConfigurationFile;
import dev.drover.protocol.OperatorRequest.ConfirmConfigurationIndex;
import dev.drover.protocol.OperatorRequest.OverrideConfiguration;
import dev.drover.protocol.OperatorRequest.PreviewConfiguration;
import dev.drover.protocol.OperatorRequest.ShowConfigurationIndex;
import dev.drover.protocol.OperatorRequest.ShowStatus;
import dev.drover.protocol.ResponseData.CommittedChange;
import dev.drover.state.ConfigurationOverride;
import dev.drover.transport.peer.SiteConfiguration;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Keeps the configuration of a running cluster. */
public final class ClusterStore implements ConfigurationStore {

  private static final String APPLIED = "applied, the configuration's index is ";

  private final SiteConfiguration site;
  private final ClusterSession session;
  private final boolean isForced;
  private final Map<String, Configuration> configurationsByText = new HashMap<>();
  private final List<String> remarks = new ArrayList<>();

  private ShownConfiguration shown = new ShownConfiguration(0, "");
  private ForecastScope forecastScope = ForecastScope.FULL;
  private @Nullable String requiredBasis;
  private boolean guardsOverrides;

  /**
   * Creates a store that closes the session when it is closed.
   *
   * @param acceptsMissingAgents whether to accept resource agents that no node has installed
   */
  public ClusterStore(
      SiteConfiguration site, ClusterSession session, boolean acceptsMissingAgents) {
    this.site = site;
    this.session = session;
    isForced = acceptsMissingAgents;
  }

  Polling.Timer timer() {
    return session.timer();
  }

  @Override
  public ConfigurationText read() throws IOException {
    shown = ShownConfiguration.read(session);
    return new ConfigurationText(
        shown.fileName(), shown.text().isBlank() ? emptyConfiguration() : shown.text());
  }

  /** Returns the configuration that was read or stored last. */
  public ShownConfiguration shown() {
    return shown;
  }

  /** Returns the configuration in a text, which is read once for all steps of a command. */
  Configuration configurationIn(String text) throws IOException, InputException {
    Configuration configuration = configurationsByText.get(text);
    if (configuration == null) {
      configuration = new ShownConfiguration(0, text).configuration();
      configurationsByText.put(text, configuration);
    }
    return configuration;
  }

  String cluster() {
    return site.cluster();
  }

  boolean wasRemoved(String node) {
    return site.nodeList().wasRemoved(node);
  }

  @Override
  public boolean isForced() {
    return isForced;
  }

  ConfigurationCheckpoints checkpoints() {
    return ConfigurationCheckpoints.of(site.cluster(), System.getenv());
  }

  ConfigurationFile toFile(ConfigurationText configuration) {
    return new ConfigurationFile(configuration.name(), configuration.text(), isForced, false);
  }

  /** Returns whether no configuration was applied yet. */
  public boolean isEmpty() throws IOException {
    return ShownConfiguration.read(session).text().isBlank();
  }

  private String emptyConfiguration() {
    List<String> nodes =
        Stream.concat(
                site.members().stream()
                    .filter(member -> !member.isWitness())
                    .map(SiteConfiguration.Member::name),
                site.workerNodes().stream())
            .toList();
    return "cluster: %s\n\nnodes: [%s]\n".formatted(site.cluster(), String.join(", ", nodes));
  }

  /**
   * Sends a command, and returns the text of the response.
   *
   * @throws FailedCommandException if the cluster does not carry it out
   */
  public String send(OperatorRequest request) throws IOException {
    return FailedCommandException.requireSuccess(request(request)).text();
  }

  /** Sends a command that changes overrides, and describes its result. */
  CommandResponse commit(OperatorRequest request) throws IOException {
    CommandResponse response = request(request);
    String explanation = requireCommitted(response).explanation();
    if (!explanation.isEmpty()) {
      remarks.add(explanation);
    }
    return CommandResponse.ok(describeChange(response));
  }

  /** Returns what the messages about the stored changes say beside the configuration's index. */
  public List<String> remarks() {
    return List.copyOf(remarks);
  }

  /** Describes the response to a change: an index, and possibly why the change has no effect. */
  public static String describeChange(CommandResponse response) throws IOException {
    CommittedChange change = requireCommitted(response);
    return change.explanation().isEmpty()
        ? "done, the configuration's index is " + change.index()
        : "%s%nThe command is stored, the configuration's index is %d"
            .formatted(change.explanation(), change.index());
  }

  /**
   * Returns the change that a response confirms.
   *
   * @throws IOException if it confirms none
   */
  public static CommittedChange requireCommitted(CommandResponse response) throws IOException {
    CommittedChange change = FailedCommandException.requireSuccess(response).result().change();
    if (change == null) {
      throw new IOException(
          "the leader did not confirm the change\nhint: check the result with `drover status`");
    }
    return change;
  }

  /** Sends a command, and returns the response even if it is a rejection. */
  public CommandResponse request(OperatorRequest request) throws IOException {
    if (request instanceof PreviewConfiguration preview) {
      return session.send(preview.withScope(forecastScope));
    }
    String basis = requiredBasis;
    if (basis == null || !request.changesCluster()) {
      return session.send(request);
    }
    requiredBasis = null;
    CommandResponse response =
        session.send(new OperatorRequest.ConditionalChange(request.encode(), basis));
    if (ForecastRetry.isOutdated(response)) {
      timer().pause(ForecastRetry.DELAY);
      throw new OutdatedForecastException(response.text());
    }
    return response;
  }

  @Override
  public void setForecastScope(ForecastScope scope) {
    forecastScope = scope;
  }

  @Override
  public void requireBasis(String basis) {
    requiredBasis = basis;
  }

  /** Lets each later edit of a single override fail if anything has changed since it was read. */
  public void guardOverrides() {
    guardsOverrides = true;
  }

  /** Changes an override, unless the configuration has changed since it was read. */
  CommandResponse overrideIfCurrent(ConfigurationOverride change) throws IOException {
    return request(new OverrideConfiguration(change, List.of(), shown.index()));
  }

  /** Reads the cluster's status. Its JSON is also YAML. */
  public YamlNode.Mapping readStatus() throws IOException, InputException {
    YamlNode root =
        YamlTreeReader.parse(send(ShowStatus.full(true)), new ProblemCollector("the status"));
    return YamlNodes.asMap(root);
  }

  @Override
  public CommandResponse preview(
      ConfigurationText configuration,
      List<ConfigurationOverride> overrideChanges,
      boolean isForAdministrators)
      throws IOException {
    List<ConfigurationOverride> changes = new ArrayList<>(removals(overrideChanges));
    changes.addAll(additions(overrideChanges));
    return request(new PreviewConfiguration(toFile(configuration), changes, isForAdministrators));
  }

  @Override
  public Optional<List<ConfigurationOverride>> stopOverrides() {
    return Optional.of(shown.stops());
  }

  @Override
  public Optional<CommandResponse> checkStops(
      ConfigurationText configuration, List<ConfigurationOverride> named)
      throws IOException, InputException {
    return configuration.text().equals(shown.text())
        ? Optional.empty()
        : compareStops(configuration, named).findRejection().map(CommandResponse::rejected);
  }

  /** Compares the stops of the text that was read last with those of another one. */
  OperatorStops compareStops(ConfigurationText configuration, List<ConfigurationOverride> named)
      throws IOException, InputException {
    return new OperatorStops(
        shown, configurationIn(shown.text()), configurationIn(configuration.text()), named);
  }

  @Override
  public Optional<String> findOmittedServices(ConfigurationText configuration, Set<String> mayStop)
      throws IOException, InputException {
    return OmittedServices.find(
        configurationIn(shown.text()),
        configurationIn(configuration.text()),
        mayStop,
        new ClusterWait(this));
  }

  @Override
  public List<String> describeUnknownExemptions(Set<String> mayStop)
      throws IOException, InputException {
    return mayStop.isEmpty()
        ? List.of()
        : UnknownExemptions.describe(mayStop, configurationIn(shown.text()));
  }

  @Override
  public ChangedChecks tryChangedChecks(ConfigurationText configuration)
      throws IOException, InputException {
    return ChangedChecks.tryIn(this, configuration);
  }

  /** Returns the overrides as they were read last. */
  public List<ConfigurationOverride> overrides() {
    return shown.overrides();
  }

  @Override
  public CommandResponse replace(
      ConfigurationText configuration, List<ConfigurationOverride> overrideChanges)
      throws IOException, InputException {
    List<ConfigurationOverride> removals = removals(overrideChanges);
    if (configuration.text().equals(shown.text())) {
      if (guardsOverrides && overrideChanges.size() == 1) {
        CommandResponse response = overrideIfCurrent(overrideChanges.get(0));
        if (!response.succeeded()) {
          return response;
        }
      } else {
        add(additions(overrideChanges));
        removeOverrides(overrideChanges.stream().filter(each -> each.value() == null).toList());
      }
      read();
      return CommandResponse.ok(APPLIED + shown.index());
    }
    List<ConfigurationOverride> stated =
        compareStops(configuration, overrideChanges).statedAfterEdit();
    CommandResponse response =
        apply(new ApplyConfiguration(toFile(configuration), shown.index(), removals, stated));
    if (response.succeeded()) {
      add(additions(overrideChanges));
    }
    return response;
  }

  /** Makes overrides. Those with the same setting take effect together. */
  private void add(List<ConfigurationOverride> additions) throws IOException {
    Map<ConfigurationOverride, List<String>> targets = new LinkedHashMap<>();
    for (ConfigurationOverride each : additions) {
      targets.computeIfAbsent(each.withTarget(""), first -> new ArrayList<>()).add(each.target());
    }
    for (var setting : targets.entrySet()) {
      List<String> all = setting.getValue();
      send(
          new OverrideConfiguration(
              setting.getKey().withTarget(all.get(0)), all.subList(1, all.size())));
    }
  }

  private void removeOverrides(List<ConfigurationOverride> removed) throws IOException {
    if (removed.isEmpty()) {
      return;
    }
    List<ConfigurationOverride> before = overrides();
    read();
    for (ConfigurationOverride override : removed) {
      // One that was set again meanwhile has another time.
      if (overrides().stream().anyMatch(each -> covers(override, each) && before.contains(each))) {
        send(
            isLocation(override)
                ? new ChangeLocation(LocationRequest.toClear(override.target()), false)
                : new OverrideConfiguration(override.removal()));
      }
    }
  }

  /** Keeps the configuration that was read as a checkpoint, and replaces it. */
  CommandResponse apply(ApplyConfiguration change) throws IOException {
    String warning = keepCheckpoint();
    CommandResponse response = request(change);
    if (!response.succeeded()) {
      return response;
    }
    long index = requireCommitted(response).index();
    List<ConfigurationOverride> remaining =
        shown.overrides().stream()
            .filter(each -> change.removals().stream().noneMatch(each::hasSameSubject))
            .toList();
    shown = new ShownConfiguration(index, change.file().text(), remaining, change.statedStops());
    return response.withText(APPLIED + index + warning);
  }

  /** Returns a further line for a message if that fails, which must not prevent a change. */
  String keepCheckpoint() {
    try {
      checkpoints().save(shown);
      return "";
    } catch (IOException e) {
      String warning = "warning: could not save a checkpoint of the configuration: " + e;
      remarks.add(warning);
      return "\n" + warning;
    }
  }

  @Override
  public List<ConfigurationOverride> findEffective(List<ConfigurationOverride> changes) {
    return changes.stream()
        .filter(each ->
            each.value() == null ? !removals(List.of(each)).isEmpty() : !overrides().contains(each))
        .toList();
  }

  private static List<ConfigurationOverride> additions(List<ConfigurationOverride> changes) {
    return changes.stream().filter(each -> each.value() != null).toList();
  }

  private List<ConfigurationOverride> removals(List<ConfigurationOverride> changes) {
    return shown.overrides().stream()
        .filter(present ->
            changes.stream().anyMatch(each -> each.value() == null && covers(each, present)))
        .map(ConfigurationOverride::removal)
        .toList();
  }

  /** A location stands for all moves and bans of its resource. */
  private static boolean covers(ConfigurationOverride override, ConfigurationOverride present) {
    return isLocation(override)
        ? isLocation(present) && present.target().equals(override.target())
        : present.hasSameSubject(override);
  }

  private static boolean isLocation(ConfigurationOverride override) {
    return override.kind() == ConfigurationOverride.Kind.LOCATION;
  }

  @Override
  public void requireCurrent() throws IOException {
    CommandResponse response = session.send(new ConfirmConfigurationIndex());
    if (Long.parseLong(FailedCommandException.requireSuccess(response).text()) != shown.index()) {
      throw new FailedCommandException(
          "the configuration was changed concurrently\nhint: run the command again");
    }
  }

  @Override
  public boolean isOutdated() throws IOException {
    return Long.parseLong(send(new ShowConfigurationIndex())) != shown.index();
  }

  @Override
  public void close() {
    session.close();
  }
}
