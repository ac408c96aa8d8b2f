package dev.drover.cli.configuration;

import dev.drover.cli.common.ConfigurationCheckpoints;
import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.FailedCommandException;
import dev.drover.cli.common.OverrideArguments;
import dev.drover.cli.common.ShownConfiguration;
import dev.drover.controller.protocol.ClusterMessage.CommandResponse;
import dev.drover.controller.state.ConfigurationOverride;
import dev.drover.daemon.command.client.CommandClient;
import dev.drover.daemon.command.client.CommandClient.CommandSession;
import dev.drover.format.InputException;
import dev.drover.format.yaml.ProblemCollector;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNodes;
import dev.drover.format.yaml.YamlTreeReader;
import dev.drover.transport.peer.SiteConfiguration;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps the configuration of a running cluster. Uses commands that leaders of all releases know.
 */
final class ClusterStore implements ConfigurationStore {
  private final SiteConfiguration site;
  private final CommandSession session;
  private final boolean acceptsMissingAgents;
  private String index = "";
  private String shownText = "";
  private String shownOverrides = "";

  /**
   * Opens a connection.
   *
   * @param acceptsMissingAgents whether to accept resource agents that no node has installed
   */
  ClusterStore(SiteConfiguration site, boolean acceptsMissingAgents) throws IOException {
    this.site = site;
    this.acceptsMissingAgents = acceptsMissingAgents;
    session = new CommandClient(site).open();
  }

  @Override
  public ConfigurationText read() throws IOException {
    // The index comes first: if the configuration changes between, replacing it is rejected.
    index = send("config-index", Map.of());
    String shown = send("config-show", Map.of());
    String text = ShownConfiguration.withoutOverrides(shown);
    shownOverrides = shown.substring(text.length());
    shownText = text;
    if (text.isBlank()) {
      return new ConfigurationText("cluster.yaml", emptyConfiguration());
    }
    return new ConfigurationText(
        text.stripLeading().startsWith("<") ? "cluster.xml" : "cluster.yaml", text);
  }

  private String emptyConfiguration() {
    List<String> nodes =
        Stream.concat(
                site.members().stream()
                    .filter(member -> !member.isWitness())
                    .map(SiteConfiguration.Member::name),
                site.workerNodes().stream())
            .toList();
    return "cluster: "
        + site.cluster()
        + "\n\nnodes: "
        + nodes.stream().collect(Collectors.joining(", ", "[", "]"))
        + "\n";
  }

  /**
   * Sends a command, and returns the text of the response.
   *
   * @throws FailedCommandException if the cluster does not carry it out
   */
  String send(String command, Map<String, String> arguments) throws IOException {
    CommandResponse response = session.send(command, arguments);
    if (response.exitCode() != ExitCode.OK.number()) {
      throw new FailedCommandException(response);
    }
    return response.text();
  }

  /** Sends a command, and returns the response even if it is a rejection. */
  CommandResponse request(String command, Map<String, String> arguments) throws IOException {
    return session.send(command, arguments);
  }

  /** Reads the cluster's status. Its JSON is also YAML. */
  YamlNode.Mapping readStatus() throws IOException, InputException {
    YamlNode root =
        YamlTreeReader.parse(
            send("status", Map.of("as", "json")), new ProblemCollector("the status"));
    return root instanceof YamlNode.Mapping status ? status : YamlNodes.map();
  }

  /** Returns the lines of {@code status} about resources. */
  List<String> resourceStatus() throws IOException {
    return send("status", Map.of())
        .lines()
        .dropWhile(line -> !line.startsWith("Full List of Resources"))
        .takeWhile(line -> !line.isBlank())
        .toList();
  }

  @Override
  public CommandResponse preview(
      ConfigurationText configuration, List<ConfigurationOverride> removedOverrides)
      throws IOException {
    Map<String, String> arguments = arguments(configuration);
    // Locations are removed only with their resource, and then have no effect.
    List<ConfigurationOverride> removed =
        removedOverrides.stream().filter(override -> !isLocation(override)).toList();
    if (removed.isEmpty()) {
      return session.send("config-plan", arguments);
    }
    // A leader of the first release does not know this command, and would ignore an argument.
    arguments.put(
        "removed",
        removed.stream()
            .map(each -> String.join("\t", each.kind().name(), each.target(), each.name()))
            .collect(Collectors.joining("\n")));
    return session.send("config-plan-without", arguments);
  }

  @Override
  public CommandResponse replace(ConfigurationText configuration) throws IOException {
    Map<String, String> arguments = arguments(configuration);
    arguments.put("expected", index);
    CommandResponse response = session.send("config-apply", arguments);
    return response.exitCode() == ExitCode.OK.number()
        ? CommandResponse.ok(
            "applied, the configuration's index is " + response.text() + keepFormerConfiguration())
        : response;
  }

  /** Keeps the replaced configuration as a checkpoint, and returns a note if that fails. */
  private String keepFormerConfiguration() {
    try {
      ConfigurationCheckpoints.of(site.cluster(), System.getenv())
          .save(new ShownConfiguration(Long.parseLong(index), shownText));
      return "";
    } catch (IOException e) {
      return "; no checkpoint of the former one was kept: " + e;
    }
  }

  @Override
  public List<ConfigurationOverride> findOverrides(List<ConfigurationOverride> overrides) {
    return overrides.stream()
        .filter(
            override ->
                isLocation(override)
                    ? Pattern.compile("(?m)^(# -)? +" + Pattern.quote(override.target()) + " ")
                        .matcher(shownOverrides)
                        .find()
                    : shownOverrides.contains(start(override)))
        .toList();
  }

  private static boolean isLocation(ConfigurationOverride override) {
    return override.kind() == ConfigurationOverride.Kind.LOCATION;
  }

  @Override
  public void removeOverrides(List<ConfigurationOverride> overrides) throws IOException {
    for (ConfigurationOverride override : overrides) {
      if (isLocation(override)) {
        send("clear", Map.of("resource", override.target()));
      } else {
        send(
            "amend",
            OverrideArguments.of(
                new ConfigurationOverride(
                    override.kind(), override.target(), override.name(), null)));
      }
    }
  }

  /** Returns how the line about an override begins, without its value. */
  private static String start(ConfigurationOverride override) {
    return new ConfigurationOverride(override.kind(), override.target(), override.name(), "")
        .describe()
        .replaceFirst("`$", "");
  }

  private Map<String, String> arguments(ConfigurationText configuration) {
    Map<String, String> arguments = new HashMap<>();
    arguments.put("name", configuration.name());
    arguments.put("text", configuration.text());
    if (acceptsMissingAgents) {
      arguments.put("force", "");
    }
    return arguments;
  }

  @Override
  public boolean isOutdated() throws IOException {
    return !send("config-index", Map.of()).equals(index);
  }

  @Override
  public void close() {
    session.close();
  }
}
