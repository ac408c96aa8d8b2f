package dev.drover.rules;

import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.drools.model.Condition;
import org.drools.model.Model;
import org.drools.model.Pattern;
import org.drools.model.Rule;
import org.drools.model.Variable;
import org.drools.model.consequences.ConsequenceImpl;
import org.drools.model.impl.ModelImpl;
import org.drools.model.impl.RuleImpl;
import org.drools.model.patterns.CompositePatterns;

/**
 * Records which rules have fired, and which of their conditions were true, in all sessions of an
 * engine.
 *
 * <p>Drools does not tell how far the conditions of a rule were true. So each rule gets companions,
 * with only its first condition, its first two, and so on. They match, but do not fire.
 */
public final class RuleCoverage {
  /** Separates the name of a rule from the number of conditions of its companion. */
  private static final char SEPARATOR = '\0';

  private final Set<String> matches = ConcurrentHashMap.newKeySet();

  private final Predicate<String> hasCompanions;

  /** Records the conditions of all rules. */
  public RuleCoverage() {
    hasCompanions = rule -> true;
  }

  /** Records the conditions of only some rules, which hardly slows decisions down. */
  public RuleCoverage(List<RuleDescription> rules) {
    hasCompanions = rules.stream().map(RuleDescription::name).collect(Collectors.toSet())::contains;
  }

  /** Creates the companions of all rules in a model. */
  Model createCompanions(Model model) {
    List<Rule> companions = new ArrayList<>();
    for (Rule rule : model.getRules()) {
      List<Integer> ends = hasCompanions.test(rule.getName()) ? conditionEnds(rule) : List.of();
      for (int count = 1; count < ends.size(); count++) {
        companions.add(
            createCompanion(rule, companionName(rule.getName(), count), ends.get(count - 1)));
      }
    }
    return new ModelImpl().withRules(companions);
  }

  /** Creates a rule that has the first compiled parts of another one, and concludes nothing. */
  static Rule createCompanion(Rule rule, String name, int parts) {
    CompositePatterns firstConditions =
        new CompositePatterns(
            Condition.Type.AND,
            new ArrayList<>(rule.getView().getSubConditions().subList(0, parts)));
    return new RuleImpl(
        rule.getPackage(),
        name,
        null,
        firstConditions,
        ConsequenceImpl.EMPTY,
        Map.of(Rule.Attribute.AGENDA_GROUP, rule.getAttribute(Rule.Attribute.AGENDA_GROUP)),
        Map.of());
  }

  /**
   * Returns the number of compiled parts up to the end of each condition. A comparison with the
   * result of {@code accumulate} is a part of its own.
   */
  static List<Integer> conditionEnds(Rule rule) {
    List<Condition> parts = rule.getView().getSubConditions();
    List<Integer> ends = new ArrayList<>();
    Set<Variable<?>> results = new HashSet<>();
    for (int i = 0; i < parts.size(); i++) {
      Condition part = parts.get(i);
      if (part instanceof Pattern<?> pattern && results.contains(pattern.getPatternVariable())) {
        ends.set(ends.size() - 1, i + 1);
      } else if (part.getType() != Condition.Type.CONSEQUENCE) {
        ends.add(i + 1);
      }
      if (part.getType() == Condition.Type.ACCUMULATE) {
        results.addAll(List.of(part.getBoundVariables()));
      }
    }
    return ends;
  }

  /** Returns whether a name is that of a rule, or of one of its companions. */
  static boolean belongsTo(String name, RuleDescription rule) {
    return name.equals(rule.name()) || name.startsWith(rule.name() + SEPARATOR);
  }

  private static String companionName(String rule, int count) {
    return rule + SEPARATOR + count;
  }

  /** Records that a rule matches, and returns whether it may fire. */
  boolean recordMatch(String rule) {
    matches.add(rule);
    return rule.indexOf(SEPARATOR) < 0;
  }

  /** Returns whether a rule has fired. */
  public boolean hasFired(RuleDescription rule) {
    return matches.contains(rule.name());
  }

  /**
   * Returns how many of the first conditions of a rule were true together; for a rule that never
   * fired, this is the position of the condition that was not true.
   */
  public int countTrueConditions(RuleDescription rule) {
    int count = 0;
    while (matches.contains(companionName(rule.name(), count + 1))) {
      count++;
    }
    return count;
  }
}
