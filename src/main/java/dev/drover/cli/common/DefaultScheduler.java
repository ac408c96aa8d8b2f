package dev.drover.cli.common;

import dev.drover.format.OptionCatalogue;
import dev.drover.format.OptionDefinition;
import dev.drover.format.OptionDefinition.OptionScope;
import dev.drover.format.OptionDefinition.OptionType;
import dev.drover.rules.RuleEngine;
import dev.drover.rules.source.BuiltInRules;
import dev.drover.scheduler.Scheduler;
import dev.drover.scheduler.facts.OptionDefaults;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** Creates schedulers with the built-in rules and option defaults. */
public final class DefaultScheduler {
  private DefaultScheduler() {}

  /** Returns the directory in which Drover is installed. The launcher script sets it. */
  public static Path installationFolder() {
    return BuiltInRules.installationFolder();
  }

  /** Creates a scheduler with the built-in rules. */
  public static Scheduler create() {
    return new Scheduler(RuleEngine.load(installationFolder().resolve("rules")), optionDefaults());
  }

  /** Returns the defaults of all cluster options. */
  public static OptionDefaults optionDefaults() {
    Map<String, String> values = new LinkedHashMap<>();
    Set<String> booleans = new HashSet<>();
    for (OptionDefinition option : OptionCatalogue.load().inScopes(OptionScope.CLUSTER)) {
      if (option.defaultValue() != null) {
        values.put(option.name(), option.defaultValue());
      }
      if (option.type() == OptionType.BOOLEAN) {
        booleans.add(option.name());
      }
    }
    return new OptionDefaults(values, booleans);
  }
}
