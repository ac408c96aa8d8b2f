package dev.drover.scheduler;

import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.fact.Finding;
import dev.drover.model.fact.ObservedSwitchover;
import dev.drover.model.fact.SwitchoverVerdict;
import dev.drover.model.plan.ConfigurationChecks;
import dev.drover.rules.RuleEngine;
import dev.drover.rules.RuleSession;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.rules.source.StageNames;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.WeakHashMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Runs the rules of the stage {@code 8-verify} on all facts of a decision, and those of {@code
 * 9-diagnose} on given facts.
 */
final class CheckRunner implements ConfigurationChecks {
  private static final Pattern REPORTED_FACT =
      Pattern.compile(
          "\\b(?:AdvisedTimeout|InvalidParameter|MigratedAgent|MissingAgent|MissingSecretFile|MountedAtBoot|ParameterMistake|ReportedUnit|ShellDependentMount|SignerRestartPolicy|SiteNodeTimeout|StartedByOtherUnit|StartsAtBoot|UnfencedDrbd|WithoutReach)\\s*\\(");

  /** Matches a custom option, or the names with which a pattern compares that of an attribute. */
  private static final Pattern READ_NAMES =
      Pattern.compile(
          "(\"x-[\\w-]+\")|NodeAttribute\\s*\\([^()]*?\\bname\\s*(==\\s*\"[^\"]+\"|in\\s*\\([^)]+)");

  private static final Pattern QUOTED = Pattern.compile("\"([^\"]+)\"");

  /** Kept for each engine, because the search takes as long as the checks of a small cluster. */
  private static final Map<RuleEngine, Set<String>> CHECKS_OF_REPORTS =
      Collections.synchronizedMap(new WeakHashMap<>());

  private final RuleEngine rules;

  /** Decides again, and adds the facts of that decision to the reported ones. */
  private final UnaryOperator<List<Object>> allFacts;

  private final Supplier<List<String>> ruleWarnings;

  CheckRunner(
      RuleEngine rules, UnaryOperator<List<Object>> allFacts, Supplier<List<String>> ruleWarnings) {
    this.ruleWarnings = ruleWarnings;
    this.rules = rules;
    this.allFacts = allFacts;
  }

  @Override
  public Result run(List<Object> reportedFacts) {
    RuleEngine engine = rules.checks();
    if (!engine.catalogue().stages().contains(StageNames.VERIFY)) {
      return NONE.run(reportedFacts);
    }
    List<Object> facts = allFacts.apply(reportedFacts);
    List<Finding> findings;
    try (RuleSession session = engine.openSession()) {
      session.insertAll(facts);
      session.fireStage(StageNames.VERIFY);
      findings = session.facts(Finding.class);
    }
    Set<String> checks = new TreeSet<>(engine.checkIds());
    findings.forEach(finding -> checks.add(finding.check()));
    Set<String> checksOfReports =
        CHECKS_OF_REPORTS.computeIfAbsent(engine, CheckRunner::findChecksOfReports);
    return new Result(findings, checks, checksOfReports);
  }

  @Override
  public boolean isIgnoredByRules(String option) {
    String literal = "\"" + option + "\"";
    // A check may name an option, but gives it no effect.
    return rules.catalogue().rules().stream()
        .filter(rule -> !StageNames.onlyReports(rule.stage()))
        .noneMatch(rule -> rule.text().contains(literal));
  }

  @Override
  public Optional<List<ClusterProblem>> diagnose(List<Object> observedFacts) {
    return rules
        .diagnosis()
        .map(engine -> {
          try (RuleSession session = engine.openSession()) {
            session.insertAll(observedFacts);
            session.fireStage(StageNames.DIAGNOSE);
            return List.copyOf(session.facts(ClusterProblem.class));
          }
        });
  }

  @Override
  public Optional<List<SwitchoverVerdict>> judgeSwitchover(List<Object> observedFacts) {
    return rules
        .diagnosis()
        .flatMap(engine -> {
          try (RuleSession session = engine.openSession()) {
            if (!session.isReadByRules(ObservedSwitchover.class)) {
              return Optional.empty();
            }
            session.insertAll(observedFacts);
            session.fireStage(StageNames.DIAGNOSE);
            return Optional.of(List.copyOf(session.facts(SwitchoverVerdict.class)));
          }
        });
  }

  @Override
  public List<String> reviewRules() {
    return ruleWarnings.get();
  }

  @Override
  public boolean hasRule(String name) {
    return rules.catalogue().rules().stream().anyMatch(rule -> rule.name().equals(name));
  }

  @Override
  public Set<String> namesReadByRules() {
    return rules.catalogue().rules().stream()
        .filter(rule -> !rule.stage().equals(StageNames.VERIFY))
        .flatMap(rule -> READ_NAMES.matcher(rule.text()).results())
        .flatMap(names ->
            QUOTED.matcher(Objects.requireNonNullElse(names.group(1), names.group(2))).results())
        .map(name -> name.group(1))
        .collect(Collectors.toSet());
  }

  /** Finds the ids of the checks that read facts which nodes report. */
  private static Set<String> findChecksOfReports(RuleEngine engine) {
    Set<String> checksOfReports = new TreeSet<>();
    for (RuleDescription rule : engine.catalogue().rules()) {
      if (!rule.checkIds().isEmpty() && REPORTED_FACT.matcher(rule.text()).find()) {
        checksOfReports.addAll(rule.checkIds());
      }
    }
    return Collections.unmodifiableSet(checksOfReports);
  }

  /** Checks are no part of what was decided, so they do not make two decisions differ. */
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof CheckRunner;
  }

  @Override
  public int hashCode() {
    return CheckRunner.class.hashCode();
  }
}
