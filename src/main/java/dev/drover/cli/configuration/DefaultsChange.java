package dev.drover.cli.configuration;

import dev.drover.change.edit.ClusterDocument;
import dev.drover.change.edit.SettingChanges;
import dev.drover.change.edit.SettingSetChanges;
import dev.drover.format.InputException;
import dev.drover.format.OptionDefinition.OptionScope;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNodes;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.SettingSet;
import dev.drover.state.ConfigurationOverride;
import dev.drover.state.StopOption;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Lists or changes the defaults of a cluster file. */
enum DefaultsChange {
  RESOURCE("resource", "Resource Defaults", OptionScope.RESOURCE),
  OPERATION("operation", "Operation Defaults", OptionScope.OPERATION);

  private static final String SECTION = "defaults";
  private static final List<String> KEYS = List.of("resource", "operation");

  private final String key;
  private final String title;
  private final OptionScope scope;

  DefaultsChange(String key, String title, OptionScope scope) {
    this.key = key;
    this.title = title;
    this.scope = scope;
  }

  /**
   * Runs the command.
   *
   * @param words options as {@code name=value}, perhaps after {@code update}; or {@code set} with a
   *     change of whole sets; null to list all
   * @return the exit code
   */
  int run(ChangeOptions change, @Nullable List<String> words) throws IOException, InputException {
    List<String> all = words == null ? List.of() : words;
    if (!all.isEmpty() && all.get(0).equals("set")) {
      return change.apply(document -> changeSets(document, all.subList(1, all.size())));
    }
    boolean hasVerb = !all.isEmpty() && all.get(0).equals("update");
    List<String> settings = all.subList(hasVerb ? 1 : 0, all.size());
    if (settings.isEmpty() || all.equals(List.of("config"))) {
      return change.print(
          List.of(SECTION),
          document -> ConfigurationListing.settingSets(title, settings(document), sets(document)));
    }
    return change.apply(document -> {
      Map<String, String> options = document.parseOptions(settings, scope);
      replace(document, SettingChanges.apply(settings(document), options));
    });
  }

  private @Nullable YamlNode settings(ClusterDocument document) {
    return YamlNodes.get(YamlNodes.asMap(document.section(SECTION)), key);
  }

  private void replace(ClusterDocument document, @Nullable YamlNode settings)
      throws InputException {
    List<ConfigurationOverride> before = StopOption.findDefaultStops(document.configuration());
    document.setSection(
        SECTION,
        ClusterDocument.withUnlessEmpty(
            YamlNodes.asMap(document.section(SECTION)), key, settings, KEYS));
    List<ConfigurationOverride> after = StopOption.findDefaultStops(document.configuration());
    // Only a command that names such a stop may end it, unless a file has made it.
    before.stream()
        .filter(stop -> !after.contains(stop))
        .forEach(stop -> document.replaceOverride(stop.kind(), stop.target(), stop.name()));
  }

  private void changeSets(ClusterDocument document, List<String> words) throws InputException {
    replace(
        document,
        new SettingSetChanges(document, scope, sets(document)).apply(settings(document), words));
  }

  private List<SettingSet> sets(ClusterDocument document) {
    Configuration configuration = document.configuration();
    return this == RESOURCE ? configuration.resourceDefaults() : configuration.operationDefaults();
  }
}
