package dev.drover.change;

import dev.drover.change.ConfigurationStore.ConfigurationText;
import dev.drover.controller.protocol.ClusterMessage.CommandResponse;
import dev.drover.controller.protocol.LocationRequest;
import dev.drover.controller.protocol.OperatorRequest;
import dev.drover.controller.protocol.OperatorRequest.ChangeLocation;
import dev.drover.controller.protocol.OperatorRequest.OverrideConfiguration;
import dev.drover.controller.protocol.OperatorRequest.ShowConfigurationIndex;
import dev.drover.controller.protocol.OperatorRequest.ShowStatus;
import dev.drover.controller.state.ConfigurationOverride;
import dev.drover.format.InputException;
import dev.drover.format.yaml.ProblemCollector;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNodes;
import dev.drover.format.yaml.YamlTreeReader;
import dev.drover.transport.peer.SiteConfiguration;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the configuration of a running cluster. Uses commands that leaders of all releases know.
 */
public final class ClusterStore implements ConfigurationStore {
  private final SiteConfiguration site;
  private final ConfigurationClient client;
  private final List<String> warnings = new ArrayList<>();
  private ShownConfiguration shown = new ShownConfiguration(0, "");

  /**
   * Creates a store that closes the session when it is closed.
   *
   * @param acceptsMissingAgents whether to accept resource agents that no node has installed
   */
  public ClusterStore(
      SiteConfiguration site, ClusterSession session, boolean acceptsMissingAgents) {
    this.site = site;
    client =
        new ConfigurationClient(
            session,
            ConfigurationCheckpoints.of(site.cluster(), System.getenv()),
            acceptsMissingAgents,
            false,
            warnings::add);
  }

  @Override
  public ConfigurationText read() throws IOException {
    shown = ShownConfiguration.read(client.session());
    return new ConfigurationText(
        shown.fileName(), shown.text().isBlank() ? emptyConfiguration() : shown.text());
  }

  /** Returns the configuration that was read or stored last. */
  public ShownConfiguration shown() {
    return shown;
  }

  String cluster() {
    return site.cluster();
  }

  ConfigurationClient client() {
    return client;
  }

  /** Returns whether no configuration was applied yet. */
  public boolean isEmpty() throws IOException {
    return ShownConfiguration.read(client.session()).text().isBlank();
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
  String commit(OperatorRequest request) throws IOException {
    return ConfigurationClient.describeChange(request(request));
  }

  /** Sends a command, and returns the response even if it is a rejection. */
  public CommandResponse request(OperatorRequest request) throws IOException {
    return client.session().send(request);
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
      List<ConfigurationOverride> removedOverrides,
      boolean isForAdministrators)
      throws IOException {
    // Locations are removed only with their resource, and then have no effect.
    List<ConfigurationOverride> removals =
        removedOverrides.stream()
            .filter(override -> !isLocation(override))
            .map(ConfigurationOverride::removal)
            .toList();
    return client.preview(
        configuration.name(), configuration.text(), removals, isForAdministrators);
  }

  /** Returns what some overrides would change. */
  CommandResponse previewOverrides(
      ConfigurationText configuration, List<ConfigurationOverride> changes) throws IOException {
    return client.preview(configuration.name(), configuration.text(), changes, false);
  }

  /** Returns the overrides as they were read last. An older leader omits their values. */
  public List<ConfigurationOverride> overrides() {
    return shown.overrides();
  }

  @Override
  public CommandResponse replace(ConfigurationText configuration) throws IOException {
    return replace(configuration, null);
  }

  /** Replaces the configuration if it has an index, by default the one that was read. */
  CommandResponse replace(ConfigurationText configuration, @Nullable Long expectedIndex)
      throws IOException {
    warnings.clear();
    long expected = expectedIndex == null ? shown.index() : expectedIndex;
    CommandResponse response =
        client.apply(shown, configuration.name(), configuration.text(), expected);
    if (response.succeeded()) {
      long index = ConfigurationClient.requireCommitted(response).index();
      shown = new ShownConfiguration(index, configuration.text(), shown.overrides());
    }
    return warnings.isEmpty()
        ? response
        : response.withText(response.text() + "\nwarning: " + warnings.get(0));
  }

  @Override
  public List<ConfigurationOverride> findOverrides(List<ConfigurationOverride> overrides) {
    return overrides.stream()
        .filter(
            override -> shown.overrides().stream().anyMatch(present -> covers(override, present)))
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
  public void removeOverrides(List<ConfigurationOverride> overrides) throws IOException {
    for (ConfigurationOverride override : overrides) {
      send(
          isLocation(override)
              ? new ChangeLocation(
                  new LocationRequest(override.target(), null, null, null, null), false)
              : new OverrideConfiguration(override.removal()));
    }
  }

  @Override
  public void requireCurrent() throws IOException {
    client.requireCurrent(shown);
  }

  @Override
  public boolean isOutdated() throws IOException {
    return Long.parseLong(send(new ShowConfigurationIndex())) != shown.index();
  }

  @Override
  public void close() {
    client.session().close();
  }
}
