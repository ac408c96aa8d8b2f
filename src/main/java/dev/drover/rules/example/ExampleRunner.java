package dev.drover.rules.example;

import dev.drover.format.InputException.InputProblem;
import dev.drover.format.Prose;
import dev.drover.rules.Conclusion;
import dev.drover.rules.RuleEngine;
import dev.drover.rules.RuleSession;
import dev.drover.rules.example.ExampleResult.Failure;
import dev.drover.rules.example.RuleExample.Case;
import dev.drover.rules.source.InvalidRulesException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Runs an example. Only its rule fires, so that no other rule adds to the given facts. */
public final class ExampleRunner {
  private final RuleExample example;
  private final RuleEngine engine;

  private ExampleRunner(RuleExample example, RuleEngine rules) {
    this.example = example;
    this.engine = rules.withOnly(example.rule());
  }

  /** Runs all cases of an example that was read for these rules. */
  public static ExampleResult run(RuleExample example, RuleEngine rules) {
    return new ExampleRunner(example, rules).run();
  }

  private ExampleResult run() {
    long start = System.nanoTime();
    List<Failure> failures = new ArrayList<>();
    check(example.fires()).ifPresent(failures::add);
    List<InputProblem> warnings = failures.isEmpty() ? findNeedlessFacts() : List.of();
    example.silent().forEach(silent -> check(silent).ifPresent(failures::add));
    return new ExampleResult(
        example, failures, warnings, Duration.ofNanos(System.nanoTime() - start));
  }

  private Optional<Failure> check(Case tested) {
    String found;
    try {
      Set<Object> concluded = conclude(tested.given());
      if (concluded.equals(Set.copyOf(tested.concludes()))) {
        return Optional.empty();
      }
      found = describe(concluded);
    } catch (InvalidRulesException failure) {
      found = "an error: " + failure.getMessage();
    }
    return Optional.of(new Failure(tested, describe(tested.concludes()), found));
  }

  /** A fact without effect suggests that the rule lacks a condition which its author expects. */
  private List<InputProblem> findNeedlessFacts() {
    Case fires = example.fires();
    List<InputProblem> problems = new ArrayList<>();
    for (Object fact : fires.given()) {
      List<Object> rest = new ArrayList<>(fires.given());
      rest.remove(fact);
      boolean isPartOfAnother =
          rest.stream().anyMatch(other -> FactFields.valuesOf(other).containsValue(fact));
      Case without = new Case(fires.description(), fires.line(), rest, fires.concludes());
      if (!isPartOfAnother && check(without).isEmpty()) {
        problems.add(
            new InputProblem(
                example.file(),
                fires.line(),
                0,
                new Prose("the same conclusions without `" + FactWriter.write(fact) + "`"),
                "only facts that the rule needs",
                "remove the fact, or add a condition on it to the rule"));
      }
    }
    return problems;
  }

  private Set<Object> conclude(List<Object> given) {
    try (RuleSession session = engine.openSession()) {
      session.insertAll(given);
      session.fireStage(example.rule().stage());
      return session.conclusions().stream().map(Conclusion::fact).collect(Collectors.toSet());
    }
  }

  private static String describe(Collection<Object> facts) {
    return facts.isEmpty()
        ? "no conclusion"
        : facts.stream().map(FactWriter::write).sorted().collect(Collectors.joining(", "));
  }
}
