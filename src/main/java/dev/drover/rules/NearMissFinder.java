package dev.drover.rules;

import dev.drover.rules.RuleMatches.Candidate;
import dev.drover.rules.RuleMatches.FailedTest;
import dev.drover.rules.RuleMatches.Match;
import dev.drover.rules.RuleMatches.Miss;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.drools.model.AccumulatePattern;
import org.drools.model.Binding;
import org.drools.model.Condition;
import org.drools.model.Constraint;
import org.drools.model.Variable;
import org.drools.model.constraints.AbstractSingleConstraint;
import org.drools.model.patterns.PatternImpl;
import org.jspecify.annotations.Nullable;

/**
 * Runs the compiled tests of a failed condition one by one, to find the facts that come closest.
 */
final class NearMissFinder {
  private static final int MAX_CANDIDATES = 3;
  private static final int MAX_ATTEMPTS = 200_000;

  /**
   * The tests that a fact fails after one match of the earlier conditions.
   *
   * @param firstFailure the position of the first of them; the first tests usually select the fact
   */
  private record Attempt(
      Object fact,
      Match before,
      Map<String, @Nullable Object> variables,
      List<Constraint> failed,
      int firstFailure) {}

  private static final Comparator<Attempt> CLOSEST_FIRST =
      Comparator.<Attempt>comparingInt(attempt -> attempt.failed.size())
          .thenComparingInt(attempt -> -attempt.firstFailure);

  private final List<Object> facts;
  private final List<Match> earlierMatches;

  /**
   * Creates a finder.
   *
   * @param earlierMatches those of the conditions before the failed one; at least one
   */
  NearMissFinder(List<Object> facts, List<Match> earlierMatches) {
    this.facts = facts;
    this.earlierMatches = earlierMatches;
  }

  /**
   * Explains a failed part of a rule.
   *
   * @param position the position of its condition in the rule
   */
  Miss find(int position, Condition part) {
    boolean isNegated = part.getType() == Condition.Type.NOT;
    List<PatternImpl<?>> patterns =
        (isNegated ? part.getSubConditions().stream() : Stream.of(part))
            .flatMap(NearMissFinder::findRequiredPatterns)
            .toList();
    List<String> absentTypes = new ArrayList<>();
    List<Attempt> closest = new ArrayList<>();
    for (PatternImpl<?> pattern : patterns) {
      List<Attempt> attempts = tryAll(pattern);
      Class<?> type = pattern.getPatternVariable().getType();
      if (attempts.isEmpty() && type.isRecord() && !isNegated) {
        absentTypes.add(type.getSimpleName());
      }
      Set<Object> listed = new HashSet<>();
      attempts.stream()
          .filter(attempt -> !isNegated || attempt.failed.isEmpty())
          .sorted(CLOSEST_FIRST)
          .filter(attempt -> listed.add(attempt.fact))
          .limit(MAX_CANDIDATES)
          .forEach(closest::add);
    }
    Match before = closest.isEmpty() ? earlierMatches.get(0) : closest.get(0).before;
    return new Miss(
        position,
        isNegated,
        absentTypes,
        before,
        closest.stream().map(NearMissFinder::describe).toList());
  }

  /** Returns the patterns in a condition, without those inside of a {@code not}. */
  private static Stream<PatternImpl<?>> findRequiredPatterns(Condition condition) {
    if (condition instanceof AccumulatePattern<?> accumulate) {
      return Stream.ofNullable(accumulate.getCondition())
          .flatMap(NearMissFinder::findRequiredPatterns);
    }
    if (condition instanceof PatternImpl<?> pattern) {
      return pattern.getPatternVariable() == null ? Stream.empty() : Stream.of(pattern);
    }
    return condition.getType() == Condition.Type.NOT
        ? Stream.empty()
        : condition.getSubConditions().stream().flatMap(NearMissFinder::findRequiredPatterns);
  }

  private List<Attempt> tryAll(PatternImpl<?> pattern) {
    Variable<?> variable = pattern.getPatternVariable();
    List<Object> ofType =
        facts.stream()
            .filter(variable.getType()::isInstance)
            .sorted(Comparator.comparing(Object::toString))
            .toList();
    List<Attempt> attempts = new ArrayList<>();
    for (Match before : earlierMatches) {
      // The result of an accumulate is bound already.
      Object result = before.variables().get(variable.getName());
      List<Object> candidates = result == null ? ofType : List.of(result);
      for (Object fact : candidates) {
        attempts.add(attempt(pattern, fact, before));
      }
      if (attempts.size() > MAX_ATTEMPTS) {
        break;
      }
    }
    return attempts;
  }

  private static Attempt attempt(PatternImpl<?> pattern, Object fact, Match before) {
    Map<String, @Nullable Object> variables = new HashMap<>(before.variables());
    variables.put(pattern.getPatternVariable().getName(), fact);
    for (Binding binding : pattern.getBindings()) {
      bind(binding, variables);
    }
    List<Constraint> tests = split(pattern.getConstraint()).toList();
    List<Constraint> failed = tests.stream().filter(test -> isFalse(test, variables)).toList();
    return new Attempt(
        fact,
        before,
        variables,
        failed,
        failed.isEmpty() ? tests.size() : tests.indexOf(failed.get(0)));
  }

  private static void bind(Binding binding, Map<String, @Nullable Object> variables) {
    Optional<Object[]> arguments = valuesOf(binding.getInputVariables(), variables);
    try {
      arguments.ifPresent(
          values -> variables.put(binding.getBoundVariable().getName(), binding.eval(values)));
    } catch (RuntimeException excludedByAnotherTest) {
      variables.remove(binding.getBoundVariable().getName());
    }
  }

  private static Stream<Constraint> split(Constraint constraint) {
    return constraint.getType() == Constraint.Type.MULTIPLE
            || constraint.getType() == Constraint.Type.AND
        ? constraint.getChildren().stream().flatMap(NearMissFinder::split)
        : Stream.of(constraint);
  }

  /** A test that needs a variable of a nested pattern is not known to be false. */
  private static boolean isFalse(Constraint test, Map<String, @Nullable Object> variables) {
    if (test instanceof AbstractSingleConstraint single) {
      Optional<Object[]> arguments = valuesOf(single.getVariables(), variables);
      try {
        return arguments.isPresent() && !single.getPredicate().test(arguments.get());
      } catch (Exception excludedByAnotherTest) {
        return false;
      }
    }
    Stream<Boolean> results = test.getChildren().stream().map(child -> isFalse(child, variables));
    return test.getType() == Constraint.Type.OR
        ? results.allMatch(Boolean::booleanValue)
        : results.anyMatch(Boolean::booleanValue);
  }

  private static Optional<Object[]> valuesOf(
      Variable<?>[] needed, Map<String, @Nullable Object> variables) {
    return Stream.of(needed).allMatch(each -> variables.containsKey(each.getName()))
        ? Optional.of(Stream.of(needed).map(each -> variables.get(each.getName())).toArray())
        : Optional.empty();
  }

  private static Candidate describe(Attempt attempt) {
    List<FailedTest> tests =
        attempt.failed.stream()
            .map(NearMissFinder::textOf)
            .distinct()
            .map(text ->
                new FailedTest(text, TestText.readValues(text, attempt.fact, attempt.variables)))
            .toList();
    return new Candidate(attempt.fact instanceof Record ? attempt.fact : null, tests);
  }

  private static String textOf(Constraint test) {
    if (test instanceof AbstractSingleConstraint single) {
      return TestText.asWritten(single.predicateInformation().getStringConstraint());
    }
    return test.getChildren().stream()
        .map(NearMissFinder::textOf)
        .collect(Collectors.joining(test.getType() == Constraint.Type.OR ? " || " : " && "));
  }
}
