package dev.drover.cli.configuration;

import dev.drover.change.edit.InvalidWordsException;
import dev.drover.change.edit.NodeChanges;
import dev.drover.change.edit.SettingWords;
import dev.drover.cli.common.CommandWithSubcommands;
import dev.drover.format.InputException;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNodes;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands below {@code drover node} that change or list configured nodes. */
@Command
public abstract class NodeConfigurationCommands extends CommandWithSubcommands {

  /** Changes or lists attributes. */
  @Command(
      name = "attribute",
      description =
          "Change the attributes of a node in the configuration, or list them. `NAME=` removes an attribute. `drover attribute` sets overrides and transient attributes.",
      footer = "  drover node attribute node1 rack=r1")
  public int changeAttributes(
      @Mixin NodeSettings settings,
      @Parameters(
              index = "1..*",
              paramLabel = "NAME=VALUE",
              description = "The attributes (default: list them).")
          @Nullable List<String> words)
      throws IOException, InputException {
    return settings.run(
        NodeChanges.ATTRIBUTES,
        words,
        (nodes, node, given) -> nodes.changeAttributes(node, SettingWords.parse(given)));
  }

  /** Changes or lists capacities. */
  @Command(
      name = "utilization",
      description =
          "Change the capacity of a node, or list it. `NAME=` removes a value. It takes effect only if the cluster option `placement-strategy` is set.",
      footer = "  drover node utilization node1 cpu=8 memory=32000")
  public int changeUtilization(
      @Mixin NodeSettings settings,
      @Parameters(
              index = "1..*",
              paramLabel = "NAME=VALUE",
              description = "The capacities (default: list them).")
          @Nullable List<String> words)
      throws IOException, InputException {
    return settings.run(
        NodeChanges.UTILIZATION,
        words,
        (nodes, node, given) ->
            nodes.changeUtilization(node, SettingWords.parseUtilization(given)));
  }

  /** Selects the settings of nodes that a command changes or lists. */
  public static final class NodeSettings {
    private interface Edit {
      void apply(NodeChanges nodes, String node, List<String> words) throws InputException;
    }

    @Mixin private ChangeOptions change = new ChangeOptions();

    @Option(
        names = "--name",
        paramLabel = "NAME",
        description = "List only the value of this name.")
    private @Nullable String name;

    @Parameters(
        index = "0",
        arity = "0..1",
        paramLabel = "NODE",
        description = "The name of the node (default: list all nodes).")
    private @Nullable String node;

    private int run(String key, @Nullable List<String> words, Edit edit)
        throws IOException, InputException {
      String changed = node;
      if (changed == null || words == null) {
        return change.print(List.of("nodes"), document -> list(new NodeChanges(document), key));
      }
      return change.apply(document -> {
        if (name != null) {
          throw new InvalidWordsException("--name", "it only without values to set");
        }
        edit.apply(new NodeChanges(document), changed, words);
      });
    }

    private String list(NodeChanges nodes, String key) throws InputException {
      StringBuilder text = new StringBuilder();
      List<String> selected = node == null ? nodes.names() : List.of(node);
      for (String each : selected) {
        YamlNode values = YamlNodes.get(nodes.settings(each), key);
        text.append(ConfigurationListing.settings(each, ConfigurationListing.only(name, values)));
      }
      return text.toString();
    }
  }
}
