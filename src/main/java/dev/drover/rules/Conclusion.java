package dev.drover.rules;

import dev.drover.model.Score;
import dev.drover.model.plan.Decision.Derivation;
import java.util.Collection;
import java.util.List;

/**
 * Records which rule derived a fact, and from what.
 *
 * @param fact the derived fact
 * @param rule the name of the rule
 * @param sources the facts that the rule matched, and values that it computed from facts
 */
public record Conclusion(Object fact, String rule, List<Object> sources) {
  /** Returns the facts that the rule matched, without the values that it computed. */
  public List<Object> sourceFacts() {
    return onlyFacts(sources);
  }

  static List<Object> onlyFacts(List<Object> matched) {
    return matched.stream()
        .filter(each -> each instanceof Record && !(each instanceof Score))
        .toList();
  }

  /** Returns the conclusion as text. */
  public Derivation toDerivation() {
    return new Derivation(
        String.valueOf(fact), rule, sources.stream().map(Conclusion::describe).toList());
  }

  /** Sorts the elements of a collection, so that the text does not depend on their insertion. */
  private static String describe(Object source) {
    return source instanceof Collection<?> collection
        ? collection.stream().map(String::valueOf).sorted().toList().toString()
        : String.valueOf(source);
  }
}
