package dev.drover.rules.compiler;

import dev.drover.format.SpellingSuggestion;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.RuleFolder.RuleFile;
import dev.drover.rules.source.StageNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds what is probably wrong in rules that compile. It reads only the text, so a rule that it
 * reports may still be right.
 */
public final class SuspiciousRuleFinder {
  private static @Nullable SuspiciousRuleFinder latest;

  private final FactVocabulary model = FactVocabulary.ofModel();
  private final List<RuleOutline> shippedRules;
  private final Map<String, String> shippedTexts;

  /**
   * Returns a finder. The latest one is reused, because edited built-in rules must be parsed.
   *
   * @param shippedFolder the built-in rules, to which others are compared
   */
  public static synchronized SuspiciousRuleFinder of(RuleFolder shippedFolder) {
    if (latest == null || !latest.shippedTexts.equals(shippedFolder.textsByName())) {
      latest = new SuspiciousRuleFinder(shippedFolder);
    }
    return latest;
  }

  private SuspiciousRuleFinder(RuleFolder shippedFolder) {
    shippedRules = PackagedOutlines.of(shippedFolder);
    shippedTexts = shippedFolder.textsByName();
  }

  /** Returns the problems in a directory of rules, sorted by their position. */
  public List<RuleProblem> find(RuleFolder folder) {
    List<RuleProblem> problems = new ArrayList<>();
    Map<String, byte[]> declaredFacts = declaredFacts(folder);
    List<RuleOutline> rules = outlinesOf(folder, model.with(declaredFacts), problems);
    rules.removeIf(rule -> !StageNames.WITH_CHECKS.contains(rule.stage()));
    FactFlowCheck factFlow = new FactFlowCheck(rules, shippedRules, simpleNames(declaredFacts));
    problems.addAll(factFlow.findMisplacedRules());
    problems.addAll(new EndlessRuleCheck(rules).check());
    rules.forEach(rule -> problems.addAll(SwappedArgumentCheck.check(rule)));
    rules.forEach(rule -> problems.addAll(DurationAsTimeCheck.check(rule)));
    Set<String> builtInNames =
        shippedRules.stream().map(RuleOutline::name).collect(Collectors.toSet());
    problems.addAll(CompetingRulesCheck.check(rules, builtInNames));
    List<RuleOutline> own =
        rules.stream().filter(rule -> !builtInNames.contains(rule.name())).toList();
    own.forEach(rule -> problems.addAll(JoinCheck.check(rule)));
    own.forEach(rule -> problems.addAll(OverruledScoreCheck.check(rule, own)));
    if (folder.hasAllStages()) {
      problems.addAll(factFlow.findMissingFacts(folder.path().toString()));
    }
    problems.addAll(checkStages(folder));
    return problems.stream().distinct().sorted(RuleProblem.BY_POSITION).toList();
  }

  /** Returns each conclusion of the rules that nobody reads, sorted by their position. */
  public List<RuleProblem> findUnreadFacts(RuleFolder folder) {
    Map<String, byte[]> declaredFacts = declaredFacts(folder);
    List<RuleOutline> rules = outlinesOf(folder, model.with(declaredFacts), new ArrayList<>());
    return new FactFlowCheck(rules, shippedRules, simpleNames(declaredFacts))
        .findUnreadFacts().stream().sorted(RuleProblem.BY_POSITION).toList();
  }

  /** Like {@link #readOutlines}, but parses only the files that differ from the built-in ones. */
  private List<RuleOutline> outlinesOf(
      RuleFolder folder, FactVocabulary vocabulary, List<RuleProblem> problems) {
    List<RuleFile> changedFiles =
        folder.files().stream()
            .filter(file -> !file.text().equals(shippedTexts.get(file.name())))
            .toList();
    List<RuleOutline> rules =
        readOutlines(new RuleFolder(folder.path(), changedFiles), vocabulary, problems);
    for (RuleFile file : folder.files()) {
      if (!changedFiles.contains(file)) {
        ProblemLocator locator = new ProblemLocator(file);
        shippedRules.stream()
            .filter(rule -> rule.file().name().equals(file.name()))
            .forEach(rule -> rules.add(rule.inFile(file, locator)));
      }
    }
    return rules;
  }

  private static Map<String, byte[]> declaredFacts(RuleFolder folder) {
    return DeclaredFacts.compile(folder, new ArrayList<>());
  }

  private static Set<String> simpleNames(Map<String, byte[]> declaredFacts) {
    return declaredFacts.keySet().stream()
        .map(name -> name.substring(name.lastIndexOf('.') + 1))
        .collect(Collectors.toSet());
  }

  /**
   * Reads the rules of a directory, and checks what needs more than their outlines.
   *
   * @param problems receives the problems
   */
  static List<RuleOutline> readOutlines(
      RuleFolder folder, FactVocabulary vocabulary, List<RuleProblem> problems) {
    List<RuleOutline> outlines = new ArrayList<>();
    RuleCompiler.forEachFile(
        RuleCompiler.translate(folder),
        (file, parsed) -> {
          problems.addAll(OptionCheck.check(file, parsed, vocabulary));
          problems.addAll(TextOrderCheck.check(file, parsed, vocabulary));
          problems.addAll(SettingComparisonCheck.check(file, parsed, vocabulary));
          problems.addAll(LateFailureCheck.check(file, parsed, vocabulary));
          problems.addAll(DiscardedFactCheck.check(file, parsed, vocabulary));
          problems.addAll(ImpossibleConditionCheck.check(file, parsed, vocabulary));
          problems.addAll(DurationAsTimeCheck.check(file, parsed, vocabulary));
          outlines.addAll(RuleOutline.read(file, parsed, vocabulary));
        });
    return outlines;
  }

  /** Finds directories that are not stages, and reports stages without rules. */
  private static List<RuleProblem> checkStages(RuleFolder folder) {
    List<RuleProblem> problems = new ArrayList<>();
    List<String> unknownStages =
        folder.stages().stream().filter(stage -> !StageNames.WITH_CHECKS.contains(stage)).toList();
    for (String stage : unknownStages) {
      Optional<String> closest = SpellingSuggestion.closest(stage, StageNames.WITH_CHECKS);
      problems.add(
          RuleProblem.of(
              folder.path().resolve(stage).toString(),
              stage,
              "a stage whose rules Drover runs: one of `"
                  + String.join("`, `", StageNames.WITH_CHECKS)
                  + "`",
              closest.map(SpellingSuggestion::didYouMean).orElse(null)));
    }
    if (!folder.hasAllStages() && unknownStages.isEmpty()) {
      problems.add(
          RuleProblem.of(
              folder.path().toString(),
              String.join("`, `", folder.stages()),
              "rules for each stage: `" + String.join("`, `", StageNames.ALL) + "`",
              "to add these rules to the built-in ones, create an empty file `policy.yaml` in the directory"));
    }
    return problems;
  }
}
