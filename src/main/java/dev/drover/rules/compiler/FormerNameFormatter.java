package dev.drover.rules.compiler;

import dev.drover.rules.source.FormerRuleNames;
import dev.drover.rules.source.RetiredRules;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Rewrites the explanation of a fact with the names that facts and rules had in an earlier release.
 * Scenarios may still quote those names.
 */
public final class FormerNameFormatter {

  private static final Pattern NAME_OR_END = Pattern.compile("(\\w+)(\\[|=)|]");

  private final FactVocabulary vocabulary = FactVocabulary.ofModel();

  /** The former name of each renamed rule by its current one. */
  private final Map<String, String> formerRuleNames = FormerRuleNames.formerByCurrent();

  /**
   * Replaces the names of facts and their components, and the name of the rule at the end.
   *
   * @param explanation a fact, or a fact and the rule that concluded it, with {@code ": "} between
   */
  public String withFormerNames(String explanation) {
    Deque<Optional<Class<?>>> facts = new ArrayDeque<>();
    return NAME_OR_END
        .matcher(withFormerRuleName(explanation))
        .replaceAll(found -> Matcher.quoteReplacement(formerText(found.group(), facts)));
  }

  /**
   * Returns an explanation as it is, and as earlier releases may have given it. There is a form for
   * each retired rule whose work its rule does.
   */
  public Stream<String> inAllForms(String explanation) {
    int start = explanation.lastIndexOf(": ") + ": ".length();
    Stream<String> withRetiredRules =
        start < ": ".length()
            ? Stream.empty()
            : RetiredRules.predecessorsOf(explanation.substring(start)).stream()
                .map(retired -> explanation.substring(0, start) + retired);
    return Stream.concat(Stream.of(explanation), withRetiredRules)
        .flatMap(each -> Stream.of(each, withFormerNames(each)));
  }

  private String withFormerRuleName(String explanation) {
    return formerRuleNames.entrySet().stream()
        .filter(rule -> explanation.endsWith(": " + rule.getKey()))
        .findFirst()
        .map(
            rule ->
                explanation.substring(0, explanation.length() - rule.getKey().length())
                    + rule.getValue())
        .orElse(explanation);
  }

  private String formerText(String found, Deque<Optional<Class<?>>> facts) {
    if (found.equals("]")) {
      facts.poll();
      return found;
    }
    String name = found.substring(0, found.length() - 1);
    String mark = found.substring(name.length());
    if (mark.equals("=")) {
      Optional<Class<?>> fact = Optional.ofNullable(facts.peek()).flatMap(known -> known);
      return fact.flatMap(type -> FormerFactNames.formerMember(type, name)).orElse(name) + mark;
    }
    Optional<Class<?>> fact = vocabulary.find(name);
    facts.push(fact);
    return fact.flatMap(FormerFactNames::formerName).orElse(name) + mark;
  }

  /** Returns the names that built-in rules had in earlier releases. */
  static Collection<String> formerRuleNames() {
    return FormerRuleNames.formerByCurrent().values();
  }
}
