package dev.drover.rules;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.drools.core.impl.RuleBaseFactory;
import org.drools.model.AccumulatePattern;
import org.drools.model.BetaIndexN;
import org.drools.model.Condition;
import org.drools.model.Constraint;
import org.drools.model.Index.ConstraintType;
import org.drools.model.Model;
import org.drools.model.Pattern;
import org.drools.model.Rule;
import org.drools.model.Variable;
import org.drools.model.constraints.AbstractSingleConstraint;
import org.drools.model.constraints.SingleConstraint1;
import org.drools.model.impl.ModelImpl;
import org.drools.model.index.AlphaIndexImpl;
import org.drools.model.patterns.PatternImpl;
import org.drools.modelcompiler.KieBaseBuilder;
import org.jspecify.annotations.Nullable;
import org.kie.api.KieBase;

/**
 * Holds the descriptions of compiled rules, from which Drools builds its network.
 *
 * @param rules the rules in the order of their files, which is the order in which they fire
 * @param loader finds the classes of the rules, and the facts that they declare
 */
record RuleModels(List<Rule> rules, ClassLoader loader) {
  /** Loads the precompiled rules of some stages. */
  static RuleModels precompiled(PrecompiledRules packaged, Predicate<String> stages) {
    return load(packaged.modelClasses(stages), RuleModels.class.getClassLoader()).select(stages);
  }

  static RuleModels load(List<String> modelClasses, ClassLoader loader) {
    List<Rule> rules = new ArrayList<>();
    for (String name : modelClasses) {
      try {
        Model model = (Model) loader.loadClass(name).getDeclaredConstructor().newInstance();
        rules.addAll(model.getRules());
      } catch (ReflectiveOperationException notLoaded) {
        throw new IllegalStateException("compiled rules without " + name, notLoaded);
      }
    }
    return new RuleModels(rules, loader);
  }

  private RuleModels select(Predicate<String> stages) {
    return new RuleModels(
        rules.stream()
            .filter(rule -> stages.test(rule.getAttribute(Rule.Attribute.AGENDA_GROUP)))
            .toList(),
        loader);
  }

  Map<String, Rule> byName() {
    Map<String, Rule> byName = new HashMap<>();
    rules.forEach(rule -> byName.put(rule.getName(), rule));
    return byName;
  }

  /**
   * Builds the network.
   *
   * @param coverage adds rules that record which conditions are true; null for none
   */
  KieBase build(@Nullable RuleCoverage coverage) {
    rules.forEach(new ConditionIndexRepair()::repair);
    Model model = new ModelImpl().withRules(rules);
    return KieBaseBuilder.createKieBaseFromModel(
        coverage == null ? List.of(model) : List.of(model, coverage.createCompanions(model)),
        RuleBaseFactory.newKnowledgeBaseConfiguration(new Properties(), loader));
  }

  /** Returns the name of the first rule from which Drools cannot build a network. */
  Optional<String> findUnbuildable() {
    for (Rule rule : rules) {
      try {
        new RuleModels(List.of(rule), loader).build(null);
      } catch (RuntimeException failure) {
        return Optional.of(rule.getName());
      }
    }
    return Optional.empty();
  }

  /**
   * Works around indexes of Drools that change the meaning of conditions.
   *
   * <p>Drools indexes the conditions {@code field == constant} of all rules by their constant, and
   * keeps only one condition for each constant. It treats {@code value == "true"} and {@code value
   * == true} as the same constant, so that only the later of these conditions would ever be true.
   *
   * <p>The index of a join can convert a number to a smaller type, so that 1 would equal 1.5, and
   * 2^32 + 1. Such joins get no index.
   */
  private static final class ConditionIndexRepair {
    private static final Map<Class<?>, Integer> NUMBER_SIZES =
        Map.of(
            int.class,
            1,
            Integer.class,
            1,
            long.class,
            2,
            Long.class,
            2,
            double.class,
            3,
            Double.class,
            3);

    /** The id of the first condition for each fact, field and constant. */
    private final Map<List<Object>, String> firstConditions = new HashMap<>();

    /** Removes all but the first of such conditions from the index, so that each is evaluated. */
    void repair(Rule rule) {
      repair(rule.getView());
    }

    private void repair(Condition condition) {
      if (condition instanceof Pattern<?> pattern && pattern.getPatternVariable() != null) {
        repair(pattern.getPatternVariable().getType(), pattern.getConstraint());
      }
      if (condition instanceof AccumulatePattern<?> accumulate
          && accumulate.getCondition() != null) {
        repair(accumulate.getCondition());
        preventSharing(accumulate.getCondition());
      }
      condition.getSubConditions().forEach(this::repair);
    }

    /**
     * Gives an accumulate nodes of its own in each rule, and in each alternative of an {@code or}.
     * Behind shared nodes, Drools can lose or repeat a change of the result.
     */
    private static void preventSharing(Condition source) {
      if (source instanceof PatternImpl<?> pattern) {
        pattern.addConstraint(new UniqueTest<>(pattern.getPatternVariable()));
      } else {
        source.getSubConditions().stream().limit(1).forEach(ConditionIndexRepair::preventSharing);
      }
    }

    private void repair(Class<?> fact, Constraint constraint) {
      if (constraint instanceof AbstractSingleConstraint single
          && single.getIndex() instanceof AlphaIndexImpl<?, ?> index
          && index.getRightValue() != null) {
        List<Object> place =
            List.of(fact, index.getIndexId(), index.getConstraintType(), index.getRightValue());
        String known = firstConditions.putIfAbsent(place, single.getExprId());
        if (known != null && !known.equals(single.getExprId())) {
          single.setIndex(null);
        }
      }
      if (constraint instanceof AbstractSingleConstraint single
          && single.getIndex() instanceof BetaIndexN<?, ?> index
          && convertsNumbers(index, single.getVariables())) {
        single.setIndex(null);
      }
      constraint.getChildren().forEach(child -> repair(fact, child));
    }

    /** Looks at the variables too, because Drools gives {@code 1 + $long} the type int. */
    private static boolean convertsNumbers(BetaIndexN<?, ?> index, Variable<?>[] variables) {
      int field = NUMBER_SIZES.getOrDefault(index.getIndexedClass(), 0);
      int value = NUMBER_SIZES.getOrDefault(index.getRightReturnType(), field);
      return field > 0
          && (value > field
              || (value < field && index.getConstraintType() != ConstraintType.EQUAL)
              || Stream.of(variables)
                  .anyMatch(each -> NUMBER_SIZES.getOrDefault(each.getType(), 0) > value));
    }
  }

  /** A test that is always true, and equal to no other one, not even to its own copy. */
  private static final class UniqueTest<T> extends SingleConstraint1<T> {
    private static final AtomicLong IDS = new AtomicLong();

    UniqueTest(Variable<T> fact) {
      super("unique", fact, any -> true);
    }

    @Override
    public String getExprId() {
      return "unique " + IDS.incrementAndGet();
    }
  }
}
