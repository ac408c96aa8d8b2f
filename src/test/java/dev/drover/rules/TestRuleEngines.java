package dev.drover.rules;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;

/** Creates rule engines with settings that only tests need, also for tests of other packages. */
public final class TestRuleEngines {
  private static final RuleSession.SessionSettings DEFAULT = RuleSession.SessionSettings.DEFAULT;

  private TestRuleEngines() {}

  /** Loads the rules of a folder without the cache. */
  public static RuleEngine loadUncached(Path folder) {
    return RuleEngine.load(folder, null);
  }

  /** Returns an engine in which one rule does not fire. */
  public static RuleEngine withoutRule(RuleEngine rules, String rule) {
    return rules.withSettings(
        new RuleSession.SessionSettings(name -> !name.equals(rule), DEFAULT.insertionOrder()));
  }

  /** Returns an engine that inserts facts in a random order, which depends on the seed. */
  public static RuleEngine withShuffledFacts(RuleEngine rules, long seed) {
    return rules.withSettings(
        new RuleSession.SessionSettings(DEFAULT.ruleFilter(), facts -> shuffle(facts, seed)));
  }

  /** Returns the rules with a listener that receives the name of each rule that fires. */
  public static RuleEngine withListener(RuleEngine rules, Consumer<String> onFiring) {
    return withListeners(rules, onFiring, fact -> {});
  }

  /** Returns the rules with listeners for each rule that fires, and each fact that is inserted. */
  public static RuleEngine withListeners(
      RuleEngine rules, Consumer<String> onFiring, Consumer<Object> onInsertion) {
    return rules.withSettings(
        new RuleSession.SessionSettings(
            name -> {
              onFiring.accept(name);
              return true;
            },
            facts -> {
              facts.forEach(onInsertion);
              return facts;
            }));
  }

  private static List<Object> shuffle(List<Object> facts, long seed) {
    List<Object> shuffled = new ArrayList<>(facts);
    Collections.shuffle(shuffled, new Random(seed));
    return shuffled;
  }
}
