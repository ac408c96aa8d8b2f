package dev.drover.cli.configuration;

import dev.drover.change.edit.ClusterDocument;
import dev.drover.cli.common.CommandWithSubcommands;
import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.UsageException;
import dev.drover.format.InputException;
import dev.drover.format.OptionCatalogue;
import dev.drover.format.OptionDefinition.OptionScope;
import dev.drover.format.cib.CibReader;
import dev.drover.format.configuration.OptionMistake;
import dev.drover.format.yaml.FormerOptionNames;
import dev.drover.format.yaml.YamlNodes;
import dev.drover.loading.DefaultScheduler;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.SettingSet;
import dev.drover.state.ConfigurationOverride;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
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
      footer = "  drover property list --defaults")
  int list(
      @Mixin ListOptions options,
      @Option(
              names = {"--defaults", "--all"},
              description = "Also list the defaults of all options.")
          boolean withDefaults,
      @Parameters(
              paramLabel = "NAME",
              description = "List only these options, with their defaults if they are not set.")
          @Nullable List<String> names)
      throws IOException, InputException {
    if (names != null) {
      return options.print(List.of("cluster", SECTION), document -> describe(document, names));
    }
    return options.print(
        List.of("cluster", SECTION),
        document ->
            ConfigurationListing.settings("Cluster Properties", document.section(SECTION))
                + (withDefaults ? ConfigurationListing.optionDefaults() : ""));
  }

  private static String describe(ClusterDocument document, List<String> names)
      throws InputException {
    Map<String, String> configured = SettingSet.combine(document.configuration().options());
    Map<String, String> values = new LinkedHashMap<>();
    for (String given : names) {
      String name = OptionCatalogue.currentName(given, OptionScope.CLUSTER);
      String value =
          configured.getOrDefault(name, configured.get(OptionCatalogue.CUSTOM_PREFIX + name));
      if (value == null) {
        if (!OptionCatalogue.isCustom(name)
            && OptionCatalogue.load().find(name, OptionScope.CLUSTER).isEmpty()) {
          OptionMistake mistake = OptionMistake.ofName(name, OptionScope.CLUSTER);
          throw document.problem(name, mistake.expected(), mistake.suggestion());
        }
        value =
            DefaultScheduler.optionDefaults().values().getOrDefault(name, "not set") + " (default)";
      }
      values.put(given, value);
    }
    return ConfigurationListing.settings("Cluster Properties", YamlNodes.texts(values));
  }

  @Command(
      name = "set",
      description = "Set options. `NAME=` removes an option.",
      footer = "  drover property set no-quorum-policy=freeze")
  int set(
      @Mixin ChangeOptions change,
      @Parameters(arity = "1..*", paramLabel = "NAME=VALUE", description = "The options.")
          List<String> words)
      throws IOException, InputException {
    int exitCode =
        change.apply(document ->
            set(
                document,
                document.parseOptions(
                    words, PropertyCommand::findReplacement, OptionScope.CLUSTER)));
    if (exitCode == ExitCode.OK.number()
        && words.stream().anyMatch(word -> word.matches(Configuration.NODE_TIMEOUT + "=.+"))) {
      change.printNote(
          "unlike `cluster init --node-timeout`, this option leaves the heartbeat and election timeouts in the site files as they are, so a pause can still cause an election; see docs/fencing.md");
    }
    return exitCode;
  }

  /** Names the default that has replaced a property of Pacemaker 1, or else a similar option. */
  private static @Nullable String findReplacement(OptionMistake mistake) {
    String name = mistake.found();
    String ofResources = CibReader.resourceDefaultFor(name);
    String ofOperations = CibReader.operationDefaultFor(name);
    if (ofResources != null) {
      return "use `drover resource defaults update %s=VALUE`".formatted(ofResources);
    }
    return ofOperations == null
        ? mistake.suggestion()
        : "use `drover resource op defaults update %s=VALUE`".formatted(ofOperations);
  }

  @Command(
      name = "unset",
      description = "Remove options, so that their defaults apply.",
      footer = "  drover property unset no-quorum-policy")
  int unset(
      @Mixin ChangeOptions change,
      @Parameters(arity = "1..*", paramLabel = "NAME", description = "The names of the options.")
          List<String> names)
      throws IOException, InputException {
    for (String name : names) {
      if (name.contains("=")) {
        throw new UsageException("found `" + name + "`, expected only the name of an option");
      }
    }
    return change.apply(document ->
        set(
            document,
            document.parseOptions(
                names.stream().map(name -> name + "=").toList(), OptionScope.CLUSTER)));
  }

  private static void set(ClusterDocument document, Map<String, String> changes) {
    Map<String, String> options = new LinkedHashMap<>(changes);
    String clusterName = options.remove(Configuration.CLUSTER_NAME);
    if (clusterName != null) {
      document.setSection("cluster", clusterName.isEmpty() ? null : YamlNodes.text(clusterName));
    }
    document.changeSettings(
        SECTION,
        FormerOptionNames.withRemovals(
            document.changeOverrides(ConfigurationOverride.Kind.CLUSTER_OPTION, "", options)));
  }
}
