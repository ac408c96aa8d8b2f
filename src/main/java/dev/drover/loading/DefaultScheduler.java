package dev.drover.loading;

import dev.drover.explanation.OnDemandExplanation;
import dev.drover.format.OptionCatalogue;
import dev.drover.format.OptionDefinition;
import dev.drover.format.OptionDefinition.OptionScope;
import dev.drover.format.OptionDefinition.OptionType;
import dev.drover.rules.RuleEngine;
import dev.drover.rules.source.BuiltInRules;
import dev.drover.scheduler.Scheduler;
import dev.drover.scheduler.facts.OptionDefaults;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** Creates schedulers with the defaults of all options, whose decisions can explain themselves. */
public final class DefaultScheduler {
  private DefaultScheduler() {}

  /** Returns the directory in which Drover is installed. The launcher script sets it. */
  public static Path installationFolder() {
    return BuiltInRules.installationFolder();
  }

  /** Creates a scheduler with the built-in rules. */
  public static Scheduler create() {
    return withRules(RuleEngine.load(installationFolder().resolve("rules")));
  }

  /** Creates a scheduler for simulations and other commands. */
  public static Scheduler withRules(RuleEngine rules) {
    return new Scheduler(rules, optionDefaults(), OnDemandExplanation::addTo);
  }

  /**
   * Creates the scheduler of a running cluster.
   *
   * @param restartTimeout how long the daemon of another node may take to restart
   */
  public static Scheduler withRules(RuleEngine rules, Duration restartTimeout) {
    return new Scheduler(rules, optionDefaults(restartTimeout), OnDemandExplanation::addTo);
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

  private static OptionDefaults optionDefaults(Duration restartTimeout) {
    OptionDefaults catalogueDefaults = optionDefaults();
    Map<String, String> values = new LinkedHashMap<>(catalogueDefaults.values());
    values.put(OptionCatalogue.NODE_RETURN_TIMEOUT, restartTimeout.toMillis() + "ms");
    return new OptionDefaults(values, catalogueDefaults.booleanNames());
  }
}
