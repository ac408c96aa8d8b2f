package dev.drover.cli.simulation;

import dev.drover.format.report.JsonObjectWriter;
import dev.drover.rules.Conclusion;
import dev.drover.rules.RuleMatcher;
import dev.drover.rules.RuleMatches;
import dev.drover.rules.RuleMatches.Candidate;
import dev.drover.rules.RuleMatches.FailedTest;
import dev.drover.rules.RuleMatches.Match;
import dev.drover.rules.RuleMatches.Miss;
import dev.drover.rules.compiler.RuleConditions.WrittenCondition;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.scheduler.review.DecisionFacts;
import dev.drover.scheduler.review.FactMask;
import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Shows the matches of a rule in a decision, or why it has none. */
record RuleMatchReport(
    RuleDescription rule,
    String position,
    List<WrittenCondition> conditions,
    DecisionFacts facts,
    RuleMatches result)
    implements InspectionCommand.Report {
  @Override
  public boolean isFound() {
    return result.miss() == null;
  }

  @Override
  public int closeness() {
    Miss miss = result.miss();
    return miss == null ? Integer.MAX_VALUE : miss.condition();
  }

  @Override
  public String toText(FactMask mask) {
    StringBuilder text = new StringBuilder("Rule \"%s\" (%s)\n".formatted(rule.name(), position));
    Miss miss = result.miss();
    if (miss == null) {
      appendMatches(text, mask);
    } else {
      appendMiss(miss, text, mask);
    }
    return text.toString();
  }

  private void appendMatches(StringBuilder text, FactMask mask) {
    int count = result.matches().size();
    text.append(count < RuleMatcher.MAX_MATCHES ? "" : "The first ")
        .append(count)
        .append(count == 1 ? " match:\n" : " matches:\n");
    for (Match match : result.matches()) {
      text.append("\n  match").append(describe(variablesOf(match, mask), " with ")).append('\n');
      match.facts().forEach(fact -> text.append("    " + mask.write(fact) + "\n"));
      List<Object> concluded = concludedFrom(match);
      concluded.forEach(fact -> text.append("    concludes " + mask.write(fact) + "\n"));
      text.append(concluded.isEmpty() ? "    concludes nothing\n" : "");
    }
  }

  private void appendMiss(Miss miss, StringBuilder text, FactMask mask) {
    text.append("No match:\n");
    for (int index = 0; index < Math.min(miss.condition() + 1, conditions.size()); index++) {
      WrittenCondition condition = conditions.get(index);
      text.append(
          "  %-5s  line %d: %s\n"
              .formatted(
                  index < miss.condition(), condition.line(), mask.maskText(condition.text())));
    }
    String variables = describe(variablesOf(miss.before(), mask), "\nBefore the false condition, ");
    text.append(variables.isEmpty() ? "" : variables + "\n");
    for (String type : miss.absentTypes()) {
      text.append("\nThe stage %s sees no fact of the type %s.\n".formatted(rule.stage(), type));
    }
    if (!miss.closest().isEmpty()) {
      text.append(miss.isNegated() ? "\nFacts that must not exist:\n" : "\nClosest:\n");
    }
    for (Candidate candidate : miss.closest()) {
      Object fact = candidate.fact();
      text.append("  " + (fact == null ? "the result of accumulate" : mask.write(fact)) + "\n");
      for (FailedTest test : candidate.failedTests()) {
        text.append("    fails " + mask.maskText(test.text()))
            .append(describe(write(test.values(), mask), ", because "))
            .append('\n');
      }
    }
  }

  private static String describe(Map<String, String> values, String introduction) {
    return values.isEmpty()
        ? ""
        : values.entrySet().stream()
            .map(each -> each.getKey() + " = " + each.getValue())
            .collect(Collectors.joining(", ", introduction, ""));
  }

  /** Leaves out the variables for whole facts, and those that the compiler has added. */
  private Map<String, String> variablesOf(Match match, FactMask mask) {
    Map<String, @Nullable Object> variables = new LinkedHashMap<>(match.variables());
    variables.keySet().removeIf(name -> !rule.text().contains(name));
    variables.values().removeIf(match.facts()::contains);
    return write(variables, mask);
  }

  private static Map<String, String> write(Map<String, @Nullable Object> values, FactMask mask) {
    Map<String, String> texts = new LinkedHashMap<>();
    values.forEach((name, value) -> texts.put(mask.maskText(name), mask.writeValue(value)));
    return texts;
  }

  private List<Object> concludedFrom(Match match) {
    return facts.conclusions().stream()
        .filter(each -> each.rule().equals(rule.name()))
        .filter(each -> new HashSet<>(each.sourceFacts()).equals(new HashSet<>(match.facts())))
        .map(Conclusion::fact)
        .distinct()
        .toList();
  }

  @Override
  public void writeMembers(JsonObjectWriter json, FactMask mask) throws IOException {
    json.writeText("rule", rule.name());
    json.writeText("position", position);
    json.writeList(
        "matches",
        result.matches(),
        match -> {
          json.writeTexts("variables", variablesOf(match, mask));
          FactJson.writeList(json, "facts", match.facts(), mask);
          FactJson.writeList(json, "concludes", concludedFrom(match), mask);
        });
    Miss miss = result.miss();
    if (miss != null) {
      json.startObject("failedCondition");
      writeMembers(miss, json, mask);
      json.endObject();
    }
  }

  private void writeMembers(Miss miss, JsonObjectWriter json, FactMask mask) throws IOException {
    if (miss.condition() < conditions.size()) {
      json.writeNumber("line", conditions.get(miss.condition()).line());
      json.writeText("text", mask.maskText(conditions.get(miss.condition()).text()));
    }
    json.writeBoolean("negated", miss.isNegated());
    json.writeTexts("variables", variablesOf(miss.before(), mask));
    json.writeTextList("absentTypes", miss.absentTypes());
    json.writeList(
        "closest",
        miss.closest(),
        candidate -> {
          if (candidate.fact() != null) {
            FactJson.writeMembers(json, candidate.fact(), mask);
          }
          json.writeList(
              "failedTests",
              candidate.failedTests(),
              test -> {
                json.writeText("text", mask.maskText(test.text()));
                json.writeTexts("values", write(test.values(), mask));
              });
        });
  }
}
