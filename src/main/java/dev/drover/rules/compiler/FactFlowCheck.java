package dev.drover.rules.compiler;

import static dev.drover.rules.source.StageNames.moment;

import dev.drover.format.Prose;
import dev.drover.rules.compiler.RuleOutline.FactConclusion;
import dev.drover.rules.compiler.RuleOutline.FactCondition;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import dev.drover.rules.source.StageNames;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds rules that read a fact before it can be known, or conclude one after it was read, and facts
 * that are read although no rule concludes them.
 */
final class FactFlowCheck {
  private final List<RuleOutline> rules;
  private final List<RuleOutline> shippedRules;
  private final Set<String> declaredFacts;
  private final Set<String> concludedByShippedRules;
  private final Set<String> readByShippedRules;

  /** The first moment at which a rule concludes a fact; see {@link StageNames#moment}. */
  private final Map<String, Integer> firstConclusions = new TreeMap<>();

  /** The last moment at which a rule reads a fact. */
  private final Map<String, Integer> lastConditions = new TreeMap<>();

  /**
   * Creates a check.
   *
   * @param rules rules in stages that exist
   * @param shippedRules the built-in rules. They show which facts rules conclude.
   * @param declaredFacts the names of the facts that the rules declare themselves
   */
  FactFlowCheck(
      List<RuleOutline> rules, List<RuleOutline> shippedRules, Set<String> declaredFacts) {
    this.rules = rules;
    // Rules without checks get the built-in ones, and checks have no effect on a decision.
    this.shippedRules = shippedRules.stream().filter(rule -> !isCheck(rule)).toList();
    this.declaredFacts = declaredFacts;
    this.concludedByShippedRules = conclusions(this.shippedRules).collect(Collectors.toSet());
    this.readByShippedRules = conditions(this.shippedRules).collect(Collectors.toSet());
    for (RuleOutline rule : rules) {
      int moment = moment(rule.stage());
      conclusions(List.of(rule)).forEach(fact -> firstConclusions.merge(fact, moment, Math::min));
      conditions(List.of(rule))
          .filter(fact -> !isCheck(rule) || declaredFacts.contains(fact))
          .forEach(fact -> lastConditions.merge(fact, moment, Math::max));
    }
  }

  private static boolean isCheck(RuleOutline rule) {
    return StageNames.onlyReports(rule.stage());
  }

  private static Stream<String> conclusions(List<RuleOutline> rules) {
    return rules.stream().flatMap(rule -> rule.conclusions().stream()).map(FactConclusion::fact);
  }

  private static Stream<String> conditions(List<RuleOutline> rules) {
    return rules.stream().flatMap(rule -> rule.conditions().stream()).map(FactCondition::fact);
  }

  /** Finds rules in the wrong stage. */
  List<RuleProblem> findMisplacedRules() {
    List<RuleProblem> problems = new ArrayList<>();
    for (RuleOutline rule : rules) {
      Set<String> seen = new HashSet<>();
      for (FactCondition condition : rule.conditions()) {
        int known = firstKnown(condition.fact());
        if (isHiddenFrom(rule, condition.fact()) && seen.add(condition.fact())) {
          problems.add(
              rule.problemAt(
                  condition,
                  "a fact that is known in `" + rule.stage() + "`",
                  "this stage does not see the facts of a decision; use one such as `ObservedResource`"));
        } else if (known > moment(rule.stage()) && seen.add(condition.fact())) {
          problems.add(
              rule.problemAt(
                  condition,
                  "a fact that is known in `" + rule.stage() + "`",
                  known == Integer.MAX_VALUE
                      ? "add a rule that concludes it"
                      : "move the rule to `%s`, the first stage that knows `%s`"
                          .formatted(StageNames.WITH_CHECKS.get(known), condition.fact())));
        }
      }
      for (FactConclusion conclusion : rule.conclusions()) {
        int lastRead = lastRead(conclusion.fact());
        if (lastRead < moment(rule.stage())) {
          problems.add(
              rule.problemAt(
                  conclusion,
                  "a fact that is read in `" + rule.stage() + "` or later",
                  "move the rule to `%s`, the last stage that can conclude `%s`"
                      .formatted(StageNames.WITH_CHECKS.get(lastRead), conclusion.fact())));
        }
      }
    }
    return problems;
  }

  private boolean isHiddenFrom(RuleOutline rule, String fact) {
    return rule.stage().equals(StageNames.DIAGNOSE)
        && (declaredFacts.contains(fact) || SchedulerFacts.isBuiltIn(fact))
        && firstKnown(fact) < moment(StageNames.DIAGNOSE);
  }

  /** Returns the first moment at which a fact can be known; the highest number if it never is. */
  private int firstKnown(String fact) {
    int start = moment(StageNames.ASSESS);
    int concluded = firstConclusions.getOrDefault(fact, Integer.MAX_VALUE);
    if (declaredFacts.contains(fact)) {
      return concluded;
    }
    Optional<String> insertedFor = SchedulerFacts.insertedFor(fact);
    if (SchedulerFacts.isOnlyForChecks(fact)) {
      return moment(StageNames.VERIFY);
    }
    if (SchedulerFacts.isOnlyForDiagnosis(fact)) {
      return moment(StageNames.DIAGNOSE);
    }
    if (insertedFor.isPresent()) {
      return Math.min(moment(insertedFor.get()), concluded);
    }
    return !concludedByShippedRules.contains(fact) || concluded == Integer.MAX_VALUE
        ? start
        : concluded;
  }

  /** Returns the last moment at which rules can conclude a fact so that it is still read. */
  private int lastRead(String fact) {
    int readByRules = lastConditions.getOrDefault(fact, moment(StageNames.ASSESS));
    String unlisted = readByShippedRules.contains(fact) ? StageNames.ASSESS : StageNames.EXECUTE;
    // Later rules may still read a conclusion, but it no longer has its documented effect.
    return SchedulerFacts.lastReadAfter(fact)
        .map(StageNames::moment)
        .orElse(Math.max(readByRules, moment(unlisted)));
  }

  /**
   * Finds facts that are read, but concluded only by built-in rules that are missing here.
   *
   * @param folder the directory of the rules, for messages
   */
  List<RuleProblem> findMissingFacts(String folder) {
    Map<String, Set<String>> missingFacts = new TreeMap<>();
    for (RuleOutline shipped : shippedRules) {
      conclusions(List.of(shipped))
          .filter(fact -> !firstConclusions.containsKey(fact) && isRead(fact))
          .forEach(fact ->
              missingFacts
                  .computeIfAbsent(shipped.file().name(), file -> new TreeSet<>())
                  .add(fact));
    }
    return missingFacts.entrySet().stream()
        .map(missing ->
            RuleProblem.of(
                folder,
                new Prose("no rule that concludes " + String.join(", ", missing.getValue())),
                "one, because these facts are read",
                "restore the built-in file `" + missing.getKey() + "`"))
        .toList();
  }

  /** Finds conclusions that neither a rule nor the scheduler reads. */
  List<RuleProblem> findUnreadFacts() {
    List<RuleProblem> problems = new ArrayList<>();
    String expected = "a fact that a rule or the scheduler reads";
    for (RuleOutline rule : rules) {
      rule.conclusions().stream()
          .filter(conclusion -> !isRead(conclusion.fact()))
          .forEach(unread -> problems.add(rule.problemAt(unread, expected, null)));
    }
    return problems;
  }

  /** Returns whether a rule or the scheduler reads a fact. No built-in rule concludes in vain. */
  private boolean isRead(String fact) {
    return lastConditions.containsKey(fact)
        || concludedByShippedRules.contains(fact) && !readByShippedRules.contains(fact)
        || SchedulerFacts.lastReadAfter(fact).isPresent();
  }
}
