package dev.drover.cli.simulation;

import dev.drover.cli.common.UsageException;
import dev.drover.cli.simulation.InspectionInput.Decisions;
import dev.drover.rules.RuleEngine;
import dev.drover.rules.RuleMatcher;
import dev.drover.rules.compiler.RuleConditions.WrittenCondition;
import dev.drover.rules.source.RuleCatalogue;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.rules.source.StageNames;
import dev.drover.scheduler.review.DecisionFacts;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Implements {@code drover inspect rule}. */
@Command(
    name = "rule",
    description = {
      "Show the matches of a rule in a decision, and what it concluded.",
      "If it has none, show the first condition that failed, and the facts that came closest. Secrets are masked."
    },
    footer = {
      "  drover inspect rule cluster-recheck-interval cluster.yaml",
      "  drover inspect rule cluster-recheck-interval web.feature --at 1"
    })
final class InspectRuleCommand extends InspectionCommand {
  private static final int MAX_LISTED_RULES = 10;

  @Parameters(
      index = "0",
      paramLabel = "NAME",
      description = "The name of the rule, or a part of it. Your own rules are searched first.")
  private String name = "";

  @Override
  Function<InspectedDecision, Report> prepare(Decisions decisions) {
    RuleEngine rules = decisions.scheduler().rules();
    RuleDescription rule = findRule(rules);
    if (rule.stage().equals(StageNames.DIAGNOSE)) {
      throw onlyInDaemon("the rule `" + rule.name() + "`");
    }
    if (!StageNames.WITH_CHECKS.contains(rule.stage())) {
      throw UsageException.unknownWord(
          rule.stage(), "a stage as the directory of the rule", StageNames.WITH_CHECKS);
    }
    RuleMatcher matcher = rules.matcherOf(rule);
    List<WrittenCondition> conditions = rules.conditionsOf(rule);
    return decision -> {
      DecisionFacts facts =
          decisions.scheduler().inspect(decision.state(), decision.time(), rule.stage());
      return new RuleMatchReport(
          rule, rules.positionOf(rule), conditions, facts, matcher.match(facts.facts()));
    };
  }

  private RuleDescription findRule(RuleEngine rules) {
    RuleCatalogue catalogue = rules.catalogue();
    List<RuleDescription> own = containingName(rules.ownRules());
    List<RuleDescription> found =
        catalogue
            .find(name)
            .map(List::of)
            .orElseGet(() -> own.isEmpty() ? containingName(catalogue.rules()) : own);
    if (found.isEmpty()) {
      throw UsageException.unknownWord(
          name,
          rules.isPackaged()
              ? "the name of a built-in rule, or `--rules` with your policy"
              : "the name of a rule that is not disabled, or a part of it",
          catalogue.rules().stream().map(RuleDescription::name).toList());
    }
    if (found.size() > 1) {
      throw new UsageException(
          "found %d rules with `%s` in their names, expected one, such as:%s"
              .formatted(
                  found.size(),
                  name,
                  found.stream()
                      .limit(MAX_LISTED_RULES)
                      .map(rule -> "\n  " + rule.name())
                      .collect(Collectors.joining())));
    }
    return found.get(0);
  }

  private List<RuleDescription> containingName(List<RuleDescription> rules) {
    String part = name.toLowerCase(Locale.ROOT);
    return rules.stream()
        .filter(rule -> rule.name().toLowerCase(Locale.ROOT).contains(part))
        .toList();
  }

  @Override
  String introduceOccurrences() {
    return "Decisions in which the rule matches";
  }
}
