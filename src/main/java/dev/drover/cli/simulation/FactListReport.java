package dev.drover.cli.simulation;

import dev.drover.format.Prose;
import dev.drover.format.report.JsonObjectWriter;
import dev.drover.rules.Conclusion;
import dev.drover.rules.RuleEngine;
import dev.drover.scheduler.review.DecisionFacts;
import dev.drover.scheduler.review.FactMask;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Lists the facts of one type in a decision, with their origins. */
record FactListReport(Class<?> type, DecisionFacts facts, RuleEngine rules)
    implements InspectionCommand.Report {
  private enum Origin {
    RULE,
    INPUT,
    FALLBACK
  }

  @Override
  public boolean isFound() {
    return !facts.ofType(type).isEmpty();
  }

  @Override
  public int closeness() {
    return isFound() ? 1 : 0;
  }

  @Override
  public String toText(FactMask mask) {
    List<Object> found = sorted(mask);
    StringBuilder text = new StringBuilder();
    for (Object fact : found) {
      text.append(mask.write(fact)).append('\n');
      text.append(
          switch (originOf(fact)) {
            case RULE -> "";
            case INPUT -> "  inserted by Drover\n";
            case FALLBACK -> "  inserted by Drover as a fallback, because no rule concludes one\n";
          });
      for (Conclusion conclusion : conclusionsOf(fact)) {
        text.append(
            "  concluded by \"%s\" (%s)\n".formatted(conclusion.rule(), positionOf(conclusion)));
        conclusion
            .sourceFacts()
            .forEach(source -> text.append("    from " + mask.write(source) + "\n"));
      }
    }
    return text + Prose.count(found.size(), "fact") + " of the type " + type.getSimpleName() + "\n";
  }

  @Override
  public void writeMembers(JsonObjectWriter json, FactMask mask) throws IOException {
    json.writeList(
        "facts",
        sorted(mask),
        fact -> {
          FactJson.writeMembers(json, fact, mask);
          json.writeText("origin", originOf(fact).name().toLowerCase(Locale.ROOT));
          json.writeList(
              "concludedBy",
              conclusionsOf(fact),
              conclusion -> {
                json.writeText("rule", conclusion.rule());
                json.writeText("position", positionOf(conclusion));
                FactJson.writeList(json, "from", conclusion.sourceFacts(), mask);
              });
        });
  }

  private List<Object> sorted(FactMask mask) {
    return facts.ofType(type).stream()
        .map(fact -> Map.<String, Object>entry(mask.write(fact), fact))
        .sorted(Map.Entry.comparingByKey())
        .map(Map.Entry::getValue)
        .toList();
  }

  private List<Conclusion> conclusionsOf(Object fact) {
    return facts.conclusionsOf(fact).stream()
        .distinct()
        .sorted(
            Comparator.comparing(Conclusion::rule)
                .thenComparing(each -> each.sourceFacts().toString()))
        .toList();
  }

  private Origin originOf(Object fact) {
    if (facts.fallbacks().contains(fact)) {
      return Origin.FALLBACK;
    }
    return facts.conclusionsOf(fact).isEmpty() ? Origin.INPUT : Origin.RULE;
  }

  private String positionOf(Conclusion conclusion) {
    return rules.catalogue().find(conclusion.rule()).map(rules::positionOf).orElse("built-in");
  }
}
