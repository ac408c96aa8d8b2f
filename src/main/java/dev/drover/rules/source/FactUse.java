package dev.drover.rules.source;

import dev.drover.rules.source.FactCatalogue.FactDescription;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Which rules use a fact.
 *
 * @param concludedBy the rules that make it; empty if the program does
 * @param readBy the rules whose conditions name it
 */
public record FactUse(List<RuleDescription> concludedBy, List<RuleDescription> readBy) {
  /** Finds the rules that name a fact. */
  public static FactUse of(FactDescription fact, RuleCatalogue catalogue) {
    return find(fact.name(), catalogue);
  }

  /** Finds the rules that name a fact which they declare themselves. */
  public static FactUse ofDeclared(String fact, RuleCatalogue catalogue) {
    return find(Pattern.quote(fact), catalogue);
  }

  private static FactUse find(String names, RuleCatalogue catalogue) {
    Pattern name = Pattern.compile(names);
    Pattern use =
        Pattern.compile("(\\bnew\\s+)?(?<![\\w.$])(?:" + names + ")\\s*(\\.\\s*\\w+\\s*)?\\(");
    List<RuleDescription> concluding = new ArrayList<>();
    List<RuleDescription> reading = new ArrayList<>();
    for (RuleDescription rule : catalogue.rules()) {
      if (!name.matcher(rule.text()).find()) {
        continue; // to separate the code of a rule takes much longer
      }
      Matcher found = use.matcher(new RuleSourceText(rule.text()).code());
      boolean concludes = false;
      boolean reads = false;
      while (found.find()) {
        // The only static methods of facts are factories.
        boolean creates = found.group(1) != null || found.group(2) != null;
        concludes |= creates;
        reads |= !creates;
      }
      if (concludes) {
        concluding.add(rule);
      }
      if (reads) {
        reading.add(rule);
      }
    }
    return new FactUse(List.copyOf(concluding), List.copyOf(reading));
  }
}
