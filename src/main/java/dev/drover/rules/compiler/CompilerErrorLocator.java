package dev.drover.rules.compiler;

import com.github.javaparser.JavaParser;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import dev.drover.rules.source.RuleCatalogue;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.RuleFolder.RuleFile;
import dev.drover.rules.source.RuleSourceText;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.drools.compiler.builder.impl.KnowledgeBuilderImpl;
import org.drools.compiler.compiler.DescrBuildError;
import org.drools.compiler.compiler.RuleBuildError;
import org.drools.drl.ast.descr.PatternDescr;
import org.drools.drl.ast.descr.RuleDescr;
import org.drools.drl.parser.ParserError;
import org.jspecify.annotations.Nullable;
import org.kie.internal.builder.KnowledgeBuilderResult;

/**
 * Finds the rule and the position of each compiler error. The compiler for executable models often
 * does not name the rule with the error. This class therefore compiles the rules again with the
 * older compiler, which does.
 */
final class CompilerErrorLocator {
  private record RankedProblem(int rank, RuleProblem problem) {}

  /**
   * Errors about imports. All files share their imports, so that every rule repeats these errors.
   */
  private static final Pattern REPEATED_IMPORT_ERRORS =
      Pattern.compile("Only a type can be imported\\.|The import [\\w.]+ cannot be resolved");

  private static final Pattern UNRESOLVED_TYPE =
      Pattern.compile("(\\w+) cannot be resolved to a type");

  private static final String MISSING_TOKEN = "Syntax error, insert";

  private static final Pattern NEXT_TOKEN_IN_LINE = Pattern.compile("\\h*([\\w$]+|\\S)");

  private final RuleFolder folder;
  private final RuleCatalogue catalogue;
  private final FactVocabulary vocabulary;

  private CompilerErrorLocator(RuleFolder folder, FactVocabulary vocabulary) {
    this.folder = folder;
    this.vocabulary = vocabulary;
    this.catalogue = RuleCatalogue.of(folder);
  }

  /**
   * Finds the problems of a directory whose files can be parsed but not compiled.
   *
   * @param vocabulary finds the facts
   * @param messages the errors of the first compiler, used if the second one finds nothing
   */
  static List<RuleProblem> findProblems(
      RuleFolder folder, FactVocabulary vocabulary, List<String> messages) {
    List<RuleProblem> problems = new ArrayList<>();
    KnowledgeBuilderImpl builder =
        new KnowledgeBuilderImpl(RuleCompiler.builderConfiguration(vocabulary));
    List<String> allMessages = new ArrayList<>(messages);
    try {
      RuleCompiler.build(builder, RuleCompiler.parse(folder, problems));
    } catch (Throwable failure) { // the errors that it found before still count
      allMessages.add(failure.toString());
    }
    problems.addAll(
        new CompilerErrorLocator(folder, vocabulary).toProblems(List.copyOf(builder.getErrors())));
    if (problems.isEmpty()) {
      problems.addAll(new UncompilableRuleFinder(folder, vocabulary).findProblems());
    }
    if (problems.isEmpty()) {
      String displayPath = folder.path().toString();
      allMessages.forEach(message ->
          problems.add(RuleProblem.of(displayPath, message, "rules that compile", null)));
    }
    return problems;
  }

  /** Finds the problems of a file that cannot be parsed. */
  static List<RuleProblem> findParseProblems(
      RuleFile file, List<? extends KnowledgeBuilderResult> errors) {
    RuleFolder onlyFile = new RuleFolder(Path.of(file.displayPath()), List.of(file));
    return new CompilerErrorLocator(onlyFile, FactVocabulary.ofModel()).toProblems(errors);
  }

  private List<RuleProblem> toProblems(List<? extends KnowledgeBuilderResult> errors) {
    List<RankedProblem> all =
        errors.stream()
            .flatMap(error -> splitMessage(error).map(message -> toRankedProblem(error, message)))
            .toList();
    // leaves out errors that follow from another one in the same file or rule
    return new LinkedHashSet<>(all)
        .stream()
            .filter(one ->
                all.stream()
                    .noneMatch(other -> concernSameRule(one, other) && other.rank < one.rank))
            .map(RankedProblem::problem)
            .distinct()
            .sorted(RuleProblem.BY_POSITION)
            .toList();
  }

  private static boolean concernSameRule(RankedProblem one, RankedProblem other) {
    return one.problem.file().equals(other.problem.file())
        && (other.problem.rule() == null || other.problem.rule().equals(one.problem.rule()));
  }

  /** Splits the message about a conclusion, which has a line for each error. */
  private Stream<String> splitMessage(KnowledgeBuilderResult error) {
    if (!(error instanceof RuleBuildError)) {
      return Stream.of(error.getMessage());
    }
    List<String> lines =
        error
            .getMessage()
            .lines()
            .filter(
                line -> !REPEATED_IMPORT_ERRORS.matcher(line).find() && !missesDeclaredFact(line))
            .toList();
    // Only the position of the first syntax error is known.
    String firstSyntaxError =
        lines.stream().filter(line -> line.contains("Syntax error")).findFirst().orElse("");
    return lines.stream()
        .filter(line -> !line.contains(MISSING_TOKEN) || line.equals(firstSyntaxError));
  }

  /** The older compiler does not find declared facts in conclusions, although they are correct. */
  private boolean missesDeclaredFact(String message) {
    return UNRESOLVED_TYPE
        .matcher(message)
        .results()
        .anyMatch(type -> vocabulary.isDeclared(type.group(1)));
  }

  private RankedProblem toRankedProblem(KnowledgeBuilderResult error, String message) {
    String rule = findRuleName(error);
    RuleDescription description = rule == null ? null : catalogue.find(rule).orElse(null);
    RuleFile file = findRuleFile(error, description);
    if (file == null) {
      CompilerErrorExplanation explanation =
          CompilerErrorExplanation.explain(
              message, new CompilerErrorExplanation.Context("", "", vocabulary));
      String displayPath = folder.path().toString();
      return new RankedProblem(explanation.rank(), explanation.at(displayPath, 0, 0, rule));
    }
    RuleSourceText source = new RuleSourceText(file.text());
    int start = description == null ? 0 : source.offset(description.line());
    String type =
        error instanceof DescrBuildError built && built.getDescr() instanceof PatternDescr pattern
            ? pattern.getObjectType()
            : "";
    CompilerErrorExplanation explanation =
        CompilerErrorExplanation.explain(
            message,
            new CompilerErrorExplanation.Context(ruleText(source, start), type, vocabulary));
    int line = error.getLines().length == 0 ? 0 : Math.max(0, error.getLines()[0]);
    int column = 0;
    if (error instanceof ParserError parser) {
      column = parser.getCol() + 1;
    } else {
      int from = Math.max(start, line == 0 ? 0 : source.offset(line));
      if (error instanceof RuleBuildError) {
        from += Math.max(0, ruleText(source, from).indexOf("then"));
        line = source.line(from);
        if (message.contains(MISSING_TOKEN)) {
          Optional<Integer> gap = findEndOfValidCode(file, source, from);
          if (gap.isPresent()) {
            return toMissingTokenProblem(explanation, file, source, gap.get(), rule);
          }
        }
        if (message.contains("Syntax error on") && !explanation.found().equals("then")) {
          from = skipValidLines(file, source, from);
          line = source.line(from);
        }
      }
      Optional<Integer> offset =
          findOffset(explanation.found(), source, from)
              .filter(found -> description == null || found < source.endOfRule(start));
      line = offset.map(source::line).orElse(line);
      column = offset.map(source::column).orElse(0);
    }
    return new RankedProblem(
        explanation.rank(), explanation.at(file.displayPath(), line, column, rule));
  }

  private static @Nullable String findRuleName(KnowledgeBuilderResult error) {
    if (error instanceof DescrBuildError built) {
      if (built.getParentDescr() instanceof RuleDescr rule) {
        return rule.getName();
      }
      return built.getDescr() instanceof RuleDescr self ? self.getName() : null;
    }
    Matcher match = Pattern.compile("rule [\"']([^\"']+)[\"']").matcher(error.getMessage());
    return match.find() ? match.group(1) : null;
  }

  private @Nullable RuleFile findRuleFile(
      KnowledgeBuilderResult error, @Nullable RuleDescription description) {
    String path = error.getResource() == null ? null : error.getResource().getSourcePath();
    return folder
        .findFile(description != null ? description.file() : path)
        .orElse(folder.files().size() == 1 ? folder.files().get(0) : null);
  }

  /** Returns the offset of the last valid token's line in a conclusion with a syntax error. */
  private static int skipValidLines(RuleFile file, RuleSourceText source, int then) {
    return findEndOfValidCode(file, source, then)
        .map(end -> Math.max(then, source.offset(source.line(end))))
        .orElse(then);
  }

  /** Returns the offset behind the last valid token in a conclusion with a syntax error. */
  private static Optional<Integer> findEndOfValidCode(
      RuleFile file, RuleSourceText source, int then) {
    String conclusion =
        file.text()
            .substring(then, source.endOfRule(then))
            .replaceFirst("\\Athen", "   {")
            .replaceFirst("end\\z", "}");
    String atSamePosition =
        "\n".repeat(source.line(then) - 1) + " ".repeat(source.column(then) - 1) + conclusion;
    return new JavaParser()
        .parseBlock(atSamePosition).getProblems().stream()
            .flatMap(problem -> problem.getLocation().stream())
            .flatMap(tokens -> tokens.getBegin().getRange().stream())
            .findFirst()
            .map(range -> source.offset(range.end.line) + range.end.column);
  }

  /** Reports the text at the offset where a token is missing. */
  private static RankedProblem toMissingTokenProblem(
      CompilerErrorExplanation explanation,
      RuleFile file,
      RuleSourceText source,
      int gap,
      @Nullable String rule) {
    Matcher next =
        NEXT_TOKEN_IN_LINE.matcher(RuleSourceText.blankComments(file.text()).substring(gap));
    String found = next.lookingAt() ? next.group(1) : "end of line";
    return new RankedProblem(
        explanation.rank(),
        new RuleProblem(
            file.displayPath(),
            source.line(gap),
            source.column(gap),
            rule,
            found,
            explanation.expected(),
            explanation.suggestion()));
  }

  private static String ruleText(RuleSourceText source, int start) {
    return source.code().substring(start, source.endOfRule(start));
  }

  /**
   * Finds a text as whole words. The arguments of a call are ignored, because the compiler lists
   * their types.
   */
  private static Optional<Integer> findOffset(String text, RuleSourceText source, int from) {
    String searchedText = text.replaceFirst("^((?:new )?\\w+)\\(.*", "$1");
    Matcher match =
        Pattern.compile("(?<![\\w$])" + Pattern.quote(searchedText) + "(?!\\w)")
            .matcher(source.code());
    return match.find(from) ? Optional.of(match.start()) : Optional.empty();
  }
}
