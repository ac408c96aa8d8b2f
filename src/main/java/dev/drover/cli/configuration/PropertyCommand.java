package dev.drover.cli.configuration;

import dev.drover.cli.common.CommandWithSubcommands;
import dev.drover.cli.configuration.edit.ClusterDocument;
import dev.drover.cli.configuration.edit.SettingWords;
import dev.drover.controller.state.ConfigurationOverride;
import dev.drover.format.InputException;
import dev.drover.format.OptionCatalogue;
import dev.drover.format.OptionDefinition.OptionScope;
import dev.drover.format.yaml.YamlNodes;
import dev.drover.model.config.Configuration;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code drover property}, which changes and lists cluster options. */
@Command(name = "property", description = "Set or list cluster options.")
public final class PropertyCommand extends CommandWithSubcommands {
  private static final String SECTION = "options";

  @Command(
      name = "list",
      aliases = {"config", "show"},
      description = "List the configured options. `drover property` does the same.",
      footerHeading = "%nExample:%n",
      footer = "  drover property list --defaults")
  int list(
      @Mixin ListOptions options,
      @Option(
              names = {"--defaults", "--all"},
              description = "Also list the defaults of all options.")
          boolean withDefaults)
      throws IOException, InputException {
    return options.print(
        List.of("cluster", SECTION),
        document ->
            ConfigurationListing.settings("Cluster Properties", document.section(SECTION))
                + (withDefaults ? ConfigurationListing.optionDefaults() : ""));
  }

  @Command(
      name = "set",
      description = "Set options. `NAME=` removes an option.",
      footerHeading = "%nExample:%n",
      footer = "  drover property set no-quorum-policy=freeze")
  int set(
      @Mixin ChangeOptions change,
      @Parameters(arity = "1..*", paramLabel = "NAME=VALUE", description = "The options.")
          List<String> words)
      throws IOException, InputException {
    return change.apply(
        document -> set(document, SettingWords.parseOptions(words, OptionScope.CLUSTER)));
  }

  @Command(
      name = "unset",
      description = "Remove options, so that their defaults apply.",
      footerHeading = "%nExample:%n",
      footer = "  drover property unset no-quorum-policy")
  int unset(
      @Mixin ChangeOptions change,
      @Parameters(arity = "1..*", paramLabel = "NAME", description = "The names of the options.")
          List<String> names)
      throws IOException, InputException {
    return change.apply(
        document -> {
          Map<String, String> changes = new LinkedHashMap<>();
          names.forEach(
              name -> changes.put(OptionCatalogue.currentName(name, OptionScope.CLUSTER), ""));
          set(document, changes);
        });
  }

  private static void set(ClusterDocument document, Map<String, String> changes) {
    Map<String, String> options = new LinkedHashMap<>(changes);
    String clusterName = options.remove(Configuration.CLUSTER_NAME);
    if (clusterName != null) {
      document.setSection("cluster", clusterName.isEmpty() ? null : YamlNodes.text(clusterName));
    }
    document.changeSettings(SECTION, options);
    options
        .keySet()
        .forEach(
            name -> document.replaceOverride(ConfigurationOverride.Kind.CLUSTER_OPTION, "", name));
  }
}
