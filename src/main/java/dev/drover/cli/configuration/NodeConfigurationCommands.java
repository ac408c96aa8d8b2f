package dev.drover.cli.configuration;

import dev.drover.cli.common.CommandWithSubcommands;
import dev.drover.cli.configuration.edit.ClusterDocument;
import dev.drover.cli.configuration.edit.SettingChanges;
import dev.drover.cli.configuration.edit.SettingWords;
import dev.drover.controller.state.ConfigurationOverride;
import dev.drover.format.InputException;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNodes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The commands below {@code drover node} that change or list configured nodes. */
@Command
public abstract class NodeConfigurationCommands extends CommandWithSubcommands {
  private static final String SECTION = "nodes";
  private static final String ATTRIBUTES = "attributes";
  private static final String UTILIZATION = "utilization";
  private static final List<String> KEYS =
      List.of("id", "kind", ATTRIBUTES, UTILIZATION, "state", "reports", "watchdog");

  /** Changes or lists attributes. */
  @Command(
      name = "attribute",
      description =
          "Change the attributes of a node in the configuration, or list them. `NAME=` removes an attribute.",
      footerHeading = "%nExample:%n",
      footer = "  drover node attribute node1 rack=r1")
  public int changeAttributes(
      @Mixin ChangeOptions change,
      @Parameters(
              index = "0",
              arity = "0..1",
              paramLabel = "NODE",
              description = "The name of the node (default: list all nodes).")
          @Nullable String node,
      @Parameters(
              index = "1..*",
              paramLabel = "NAME=VALUE",
              description = "The attributes (default: list them).")
          @Nullable List<String> words)
      throws IOException, InputException {
    return run(change, ATTRIBUTES, node, words);
  }

  /** Changes or lists capacities. */
  @Command(
      name = "utilization",
      description =
          "Change the capacity of a node, or list it. `NAME=` removes a value. It takes effect only if the cluster option `placement-strategy` is set.",
      footerHeading = "%nExample:%n",
      footer = "  drover node utilization node1 cpu=8 memory=32000")
  public int changeUtilization(
      @Mixin ChangeOptions change,
      @Parameters(
              index = "0",
              arity = "0..1",
              paramLabel = "NODE",
              description = "The name of the node (default: list all nodes).")
          @Nullable String node,
      @Parameters(
              index = "1..*",
              paramLabel = "NAME=VALUE",
              description = "The capacities (default: list them).")
          @Nullable List<String> words)
      throws IOException, InputException {
    return run(change, UTILIZATION, node, words);
  }

  private static int run(
      ChangeOptions change, String key, @Nullable String node, @Nullable List<String> words)
      throws IOException, InputException {
    if (node == null || words == null) {
      return change.print(
          List.of(SECTION),
          document -> {
            StringBuilder text = new StringBuilder();
            for (String name : node == null ? names(document) : List.of(node)) {
              text.append(
                  ConfigurationListing.settings(
                      name, YamlNodes.get(settings(document, name), key)));
            }
            return text.toString();
          });
    }
    return change.apply(
        document -> {
          Map<String, String> changes = SettingWords.parse(words);
          YamlNode.Mapping old = settings(document, node);
          YamlNode.Mapping edited =
              ClusterDocument.withUnlessEmpty(
                  old, key, SettingChanges.apply(YamlNodes.get(old, key), changes), KEYS);
          if (!edited.equals(old)) {
            document.setSection(SECTION, withSettings(document, node, edited));
          }
          if (key.equals(ATTRIBUTES)) {
            changes
                .keySet()
                .forEach(
                    name ->
                        document.replaceOverride(
                            ConfigurationOverride.Kind.NODE_ATTRIBUTE, node, name));
          }
        });
  }

  private static List<String> names(ClusterDocument document) {
    YamlNode nodes = document.section(SECTION);
    if (nodes instanceof YamlNode.Mapping map) {
      return List.copyOf(map.entries().keySet());
    }
    List<String> names = new ArrayList<>();
    for (YamlNode each : YamlNodes.items(nodes)) {
      if (each instanceof YamlNode.Scalar text) {
        names.add(text.value());
      }
    }
    return names;
  }

  private static YamlNode.Mapping settings(ClusterDocument document, String node)
      throws InputException {
    List<String> names = names(document);
    if (!names.contains(node)) {
      throw document.unknownName(node, "the name of a node", names);
    }
    return document.section(SECTION) instanceof YamlNode.Mapping map
            && YamlNodes.get(map, node) instanceof YamlNode.Mapping settings
        ? settings
        : YamlNodes.map();
  }

  /** Returns all nodes with new settings for one. A list of names becomes a map. */
  private static YamlNode withSettings(
      ClusterDocument document, String node, YamlNode.Mapping settings) {
    YamlNode value = settings.entries().isEmpty() ? YamlNodes.text("") : settings;
    if (document.section(SECTION) instanceof YamlNode.Mapping map) {
      return YamlNodes.with(map, node, value);
    }
    YamlNode.Mapping nodes = YamlNodes.map();
    for (String name : names(document)) {
      nodes = YamlNodes.with(nodes, name, name.equals(node) ? value : YamlNodes.text(""));
    }
    return nodes;
  }
}
