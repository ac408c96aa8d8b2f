package dev.drover.format.report.transition;

import dev.drover.format.report.ChangeSummary;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.Decision.Derivation;
import dev.drover.model.plan.PlannedChange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Writes the rules and facts behind each change of a decision. */
public final class ExplanationReport {
  /** Longer chains of facts do not help the reader. */
  private static final int MAXIMUM_DEPTH = 6;

  private final Map<String, List<Derivation>> byFact = new HashMap<>();
  private final StringBuilder text = new StringBuilder("Explanation:\n");

  private ExplanationReport(List<Derivation> derivations) {
    derivations.forEach(derivation ->
        byFact.computeIfAbsent(derivation.fact(), fact -> new ArrayList<>()).add(derivation));
  }

  /** Writes the explanation of a decision, which must contain derivations. */
  public static String of(Decision decision) {
    ExplanationReport explanation = new ExplanationReport(decision.derivations());
    List<String> subjects =
        ChangeSummary.of(decision).stream().map(ExplanationReport::subject).distinct().toList();
    for (String subject : subjects) {
      explanation.writeLine(1, subject);
      decision.derivations().stream()
          .filter(derivation -> containsWord(derivation.fact(), subject))
          .map(Derivation::fact)
          .distinct()
          .forEach(fact -> explanation.writeFact(2, fact));
    }
    return explanation.text.toString();
  }

  private static String subject(PlannedChange change) {
    return change instanceof PlannedChange.NodeChange node
        ? node.node()
        : ((PlannedChange.ResourceChange) change).resource();
  }

  private void writeFact(int depth, String fact) {
    writeLine(depth, fact);
    if (depth > MAXIMUM_DEPTH) {
      return;
    }
    for (Derivation derivation : byFact.getOrDefault(fact, List.of())) {
      writeLine(depth + 1, "because \"" + derivation.rule() + "\"");
      derivation.sourceFacts().forEach(cause -> writeFact(depth + 2, cause));
    }
  }

  private void writeLine(int depth, String content) {
    text.append("  ".repeat(depth)).append(content).append('\n');
  }

  public static boolean containsWord(String text, String name) {
    for (int at = text.indexOf(name); at >= 0; at = text.indexOf(name, at + 1)) {
      int end = at + name.length();
      boolean begins = at == 0 || !Character.isLetterOrDigit(text.charAt(at - 1));
      boolean ends = end == text.length() || !Character.isLetterOrDigit(text.charAt(end));
      if (begins && ends) {
        return true;
      }
    }
    return false;
  }
}
