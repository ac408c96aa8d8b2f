package dev.drover.cli.configuration;

import dev.drover.cli.common.CommandWithSubcommands;
import dev.drover.cli.configuration.edit.InvalidWordsException;
import dev.drover.cli.configuration.edit.NodeChanges;
import dev.drover.cli.configuration.edit.SettingWords;
import dev.drover.format.InputException;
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
          "Change the attributes of a node in the configuration, or list them. `NAME=` removes an attribute.",
      footerHeading = "%nExample:%n",
      footer = "  drover node attribute node1 rack=r1")
  public int changeAttributes(
      @Mixin ChangeOptions change,
      @Option(
              names = "--name",
              paramLabel = "NAME",
              description = "List only the value of this name.")
          @Nullable String name,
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
    return node == null || words == null
        ? print(change, NodeChanges.ATTRIBUTES, node, name)
        : change.apply(
            document -> {
              rejectName(name);
              new NodeChanges(document).changeAttributes(node, SettingWords.parse(words));
            });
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
      @Option(
              names = "--name",
              paramLabel = "NAME",
              description = "List only the value of this name.")
          @Nullable String name,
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
    return node == null || words == null
        ? print(change, NodeChanges.UTILIZATION, node, name)
        : change.apply(
            document -> {
              rejectName(name);
              new NodeChanges(document)
                  .changeUtilization(node, SettingWords.parseUtilization(words));
            });
  }

  private static int print(
      ChangeOptions change, String key, @Nullable String node, @Nullable String name)
      throws IOException, InputException {
    return change.print(
        List.of("nodes"),
        document -> {
          NodeChanges nodes = new NodeChanges(document);
          StringBuilder text = new StringBuilder();
          for (String each : node == null ? nodes.names() : List.of(node)) {
            text.append(
                ConfigurationListing.settings(
                    each,
                    ConfigurationListing.only(name, YamlNodes.get(nodes.settings(each), key))));
          }
          return text.toString();
        });
  }

  private static void rejectName(@Nullable String name) {
    if (name != null) {
      throw new InvalidWordsException("--name", "it only without values to set");
    }
  }
}
