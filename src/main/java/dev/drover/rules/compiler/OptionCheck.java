package dev.drover.rules.compiler;

import com.github.javaparser.ParseProblemException;
import com.github.javaparser.StaticJavaParser;
import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.expr.NameExpr;
import com.github.javaparser.ast.expr.StringLiteralExpr;
import dev.drover.format.OptionCatalogue;
import dev.drover.format.OptionDefinition;
import dev.drover.format.OptionDefinition.OptionScope;
import dev.drover.format.OptionDefinition.OptionType;
import dev.drover.format.SpellingSuggestion;
import dev.drover.model.fact.ClusterOption;
import dev.drover.model.fact.HasOptions;
import dev.drover.model.fact.Operation;
import dev.drover.model.fact.ValueParser;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import dev.drover.rules.source.RuleFolder.RuleFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.drools.drl.ast.descr.PackageDescr;
import org.drools.drl.ast.descr.PatternDescr;
import org.drools.drl.ast.descr.RuleDescr;
import org.drools.mvel.parser.ast.expr.PointFreeExpr;
import org.jspecify.annotations.Nullable;

/** Finds names of options that do not exist, and values that an option never has. */
record OptionCheck(String rule, ProblemLocator locator, List<RuleProblem> problems) {
  private static final OptionCatalogue OPTIONS = OptionCatalogue.load();

  /** The methods that read an option by its name. */
  private static final Set<String> OPTION_METHODS =
      Stream.of(HasOptions.class.getMethods())
          .filter(method -> method.getParameterCount() > 0)
          .map(method -> method.getName())
          .collect(Collectors.toSet());

  /** Checks the rules of a parsed file, and returns the problems. */
  static List<RuleProblem> check(RuleFile file, PackageDescr parsed, FactVocabulary vocabulary) {
    ProblemLocator locator = new ProblemLocator(file);
    List<RuleProblem> problems = new ArrayList<>();
    for (RuleDescr rule : parsed.getRules()) {
      new OptionCheck(rule.getName(), locator, problems).checkRule(rule, vocabulary);
    }
    return problems;
  }

  private void checkRule(RuleDescr rule, FactVocabulary vocabulary) {
    ExpressionTypes types = RuleConditionWalker.visit(rule, vocabulary, new ConditionVisitor());
    try {
      checkCalls(
          StaticJavaParser.parseBlock("{" + rule.getConsequence() + "}"),
          rule.getStartCharacter(),
          types,
          null);
    } catch (ParseProblemException reportedByCompiler) {
      // the compiler reports the mistake
    }
  }

  /** Checks the conditions of the rule. */
  private final class ConditionVisitor implements RuleConditionWalker.Visitor {
    /** The cluster option that the present condition names; null if it names none. */
    private @Nullable OptionDefinition clusterOption;

    @Override
    public void visitFact(PatternDescr condition, boolean isNegated) {
      clusterOption = null;
    }

    @Override
    public void visit(
        Expression expression,
        String text,
        int start,
        ExpressionTypes types,
        @Nullable Class<?> fact) {
      checkCalls(expression, start, types, fact);
      ComparisonWalker.visit(
          expression,
          (left, operator, right) -> {
            boolean isEquality = Set.of("==", "!=", "in").contains(operator);
            for (Expression value : right) {
              if (isEquality && value instanceof StringLiteralExpr literal) {
                checkComparison(left, literal.getValue(), start, types, fact);
              }
            }
          });
    }

    private void checkComparison(
        Expression left, String word, int start, ExpressionTypes types, @Nullable Class<?> fact) {
      if (fact == ClusterOption.class && left instanceof NameExpr field) {
        if (field.getNameAsString().equals("name")) {
          clusterOption = checkName(word, start, OptionScope.CLUSTER);
        } else if (field.getNameAsString().equals("value") && clusterOption != null) {
          checkClusterValue(clusterOption, word, start);
        }
      } else if (left instanceof MethodCallExpr call && call.getNameAsString().equals("option")) {
        OptionDefinition option = findOption(call, types, fact);
        if (option != null && !word.isEmpty() && !option.accepts(word)) {
          reportValue(option, word, start, option.values());
        }
      }
    }
  }

  /** Checks the calls that read an option, such as {@code has("…")}. */
  private void checkCalls(Node node, int start, ExpressionTypes types, @Nullable Class<?> fact) {
    if (node instanceof MethodCallExpr call) {
      checkCall(call, start, types, fact);
    }
    node.getChildNodes().forEach(child -> checkCalls(child, start, types, fact));
    if (node instanceof PointFreeExpr keyword) { // its parts are not among its children
      checkCalls(keyword.getLeft(), start, types, fact);
      keyword.getRight().forEach(right -> checkCalls(right, start, types, fact));
    }
  }

  private void checkCall(
      MethodCallExpr call, int start, ExpressionTypes types, @Nullable Class<?> fact) {
    OptionScope[] scopes = scopesOf(call, types, fact);
    if (scopes.length == 0) {
      return;
    }
    OptionDefinition option =
        checkName(call.getArgument(0).asStringLiteralExpr().getValue(), start, scopes);
    if (option != null
        && call.getNameAsString().equals("hasValue")
        && call.getArguments().size() > 1
        && call.getArgument(1) instanceof StringLiteralExpr word) {
      checkLowerCaseValue(option, word.getValue(), start);
    }
  }

  private static @Nullable OptionDefinition findOption(
      MethodCallExpr call, ExpressionTypes types, @Nullable Class<?> fact) {
    OptionScope[] scopes = scopesOf(call, types, fact);
    return scopes.length == 0
        ? null
        : OPTIONS.find(call.getArgument(0).asStringLiteralExpr().getValue(), scopes).orElse(null);
  }

  /** Returns where the option of a call may be configured; empty if the call reads no option. */
  private static OptionScope[] scopesOf(
      MethodCallExpr call, ExpressionTypes types, @Nullable Class<?> fact) {
    Class<?> reader = types.receiverOf(call, fact);
    boolean readsOption =
        reader != null
            && HasOptions.class.isAssignableFrom(reader)
            && OPTION_METHODS.contains(call.getNameAsString())
            && !call.getArguments().isEmpty()
            && call.getArgument(0).isStringLiteralExpr();
    if (!readsOption) {
      return new OptionScope[0];
    }
    return reader == Operation.class
        ? new OptionScope[] {OptionScope.OPERATION}
        : new OptionScope[] {OptionScope.RESOURCE, OptionScope.CLONE, OptionScope.GROUP};
  }

  /**
   * Returns the option with a name; null if there is none, which is a mistake unless users invented
   * it.
   */
  private @Nullable OptionDefinition checkName(String name, int start, OptionScope... scopes) {
    OptionDefinition option = OPTIONS.find(name, scopes).orElse(null);
    if (option == null && !OptionCatalogue.isCustom(name)) {
      String closest =
          OPTIONS
              .findByFormerName(name, scopes)
              .map(OptionDefinition::name)
              .or(() ->
                  SpellingSuggestion.closest(
                      name, OPTIONS.inScopes(scopes).stream().map(OptionDefinition::name).toList()))
              .orElse(null);
      report(name, start, "the name of an option", closest);
    }
    return option;
  }

  /** Checks a value of a {@code ClusterOption}, whose booleans are always `true` or `false`. */
  private void checkClusterValue(OptionDefinition option, String word, int start) {
    if (option.type() == OptionType.BOOLEAN) {
      if (!Set.of("true", "false").contains(word)) {
        String meant = ValueParser.parseBoolean(word).map(String::valueOf).orElse(null);
        report(word, start, "`true` or `false`, which " + option.name() + " always is", meant);
      }
    } else if (!option.accepts(word)) {
      reportValue(option, word, start, option.values());
    }
  }

  /** Checks a value for {@code hasValue}, which compares words in lower case. */
  private void checkLowerCaseValue(OptionDefinition option, String word, int start) {
    List<String> values =
        option.values().stream().map(value -> value.toLowerCase(Locale.ROOT)).toList();
    if (option.type() == OptionType.CHOICE && !values.contains(word)) {
      reportValue(option, word, start, values);
    }
  }

  private void reportValue(OptionDefinition option, String word, int start, List<String> values) {
    String expected =
        values.isEmpty() ? option.expectation() : "one of `" + String.join("`, `", values) + "`";
    report(
        word,
        start,
        expected + " as " + option.name(),
        SpellingSuggestion.closest(word, values).orElse(null));
  }

  private void report(String word, int start, String expected, @Nullable String meant) {
    problems.add(
        locator.create(
            locator.findText("\"" + word + "\"", start),
            rule,
            word,
            expected,
            meant == null ? null : SpellingSuggestion.didYouMean(meant)));
  }
}
