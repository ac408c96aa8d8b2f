package dev.drover.rules.compiler;

import com.github.javaparser.ast.expr.Expression;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import dev.drover.rules.source.RuleFolder.RuleFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.drools.drl.ast.descr.ExprConstraintDescr;
import org.drools.drl.ast.descr.PackageDescr;
import org.drools.drl.ast.descr.PatternDescr;
import org.drools.drl.ast.descr.RuleDescr;
import org.jspecify.annotations.Nullable;

/**
 * Lists the facts that one rule reads and concludes.
 *
 * @param conditions its conditions on facts, in their order
 */
record RuleOutline(
    String name,
    RuleFile file,
    List<FactCondition> conditions,
    List<FactConclusion> conclusions,
    ProblemLocator locator) {
  /**
   * A condition on one fact.
   *
   * @param fact the simple name of its class
   * @param variable the variable that it binds to the fact; empty if there is none
   * @param isNegated whether it is inside of a {@code not}
   * @param expressions the conditions on the fact's fields, without spaces
   * @param offset its offset in the file
   */
  record FactCondition(
      String fact, String variable, boolean isNegated, List<String> expressions, int offset)
      implements FactMention {
    /** Returns whether a variable has the value of this fact or of one of its fields. */
    boolean binds(String name) {
      return variable.equals(name)
          || expressions.stream().anyMatch(each -> each.startsWith(name + ":"));
    }
  }

  /**
   * A fact that the rule concludes.
   *
   * @param fact the simple name of its class
   * @param values the values of its fields by their names, as far as the rule states them
   * @param offset its offset in the file
   */
  record FactConclusion(String fact, Map<String, Expression> values, int offset)
      implements FactMention {}

  /** Reads the rules of a parsed file. */
  static List<RuleOutline> read(RuleFile file, PackageDescr parsed, FactVocabulary vocabulary) {
    ProblemLocator locator = new ProblemLocator(file);
    List<RuleOutline> outlines = new ArrayList<>();
    for (RuleDescr rule : parsed.getRules()) {
      List<FactCondition> conditions = new ArrayList<>();
      ExpressionTypes types = readConditions(rule, vocabulary, locator, conditions);
      List<FactConclusion> conclusions = ConclusionReader.read(rule, types, locator);
      outlines.add(new RuleOutline(rule.getName(), file, conditions, conclusions, locator));
    }
    return outlines;
  }

  /** Adds the conditions of a rule to a list, and returns the types of its variables. */
  private static ExpressionTypes readConditions(
      RuleDescr rule,
      FactVocabulary vocabulary,
      ProblemLocator locator,
      List<FactCondition> conditions) {
    return RuleConditionWalker.visit(
        rule,
        vocabulary,
        new RuleConditionWalker.Visitor() {
          @Override
          public void visit(
              Expression expression,
              String text,
              int start,
              ExpressionTypes types,
              @Nullable Class<?> fact) {
            // the outline keeps the text of the expressions
          }

          @Override
          public void visitFact(PatternDescr condition, boolean isNegated) {
            String fact = condition.getObjectType();
            Pattern use = Pattern.compile("(?<![\\w$.])" + Pattern.quote(fact) + "\\s*\\(");
            int from = Math.max(rule.getStartCharacter(), condition.getStartCharacter());
            conditions.add(
                new FactCondition(
                    fact,
                    condition.getIdentifier() == null ? "" : condition.getIdentifier(),
                    isNegated,
                    condition.getDescrs().stream()
                        .filter(ExprConstraintDescr.class::isInstance)
                        .map(each -> ((ExprConstraintDescr) each).getExpression())
                        .map(text -> text.replaceAll("\\s+", ""))
                        .toList(),
                    locator.findCode(use, from)));
          }
        });
  }

  /** Returns the outline of the same rule in a copy of its file. */
  RuleOutline inFile(RuleFile copy, ProblemLocator inCopy) {
    return new RuleOutline(name, copy, conditions, conclusions, inCopy);
  }

  String stage() {
    return file.stage();
  }

  /** Creates a problem of this rule at an offset of its file. */
  RuleProblem problemAt(int offset, String found, String expected, @Nullable String suggestion) {
    return locator.create(offset, name, found, expected, suggestion);
  }

  /** A place where a rule names a fact. */
  interface FactMention {
    String fact();

    int offset();
  }

  RuleProblem problemAt(FactMention mention, String expected, @Nullable String suggestion) {
    return problemAt(mention.offset(), mention.fact(), expected, suggestion);
  }
}
